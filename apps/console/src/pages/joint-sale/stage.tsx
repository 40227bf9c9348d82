import { Notice, Steps } from '../../components';
import type { StageProgress } from '../../parts/joint-actions/progress';
import { useVisit, type Visit } from '../../visit';

/**
 * Maps each phase to the index of the stage that people see. There are four stages, with the indexes 0 to 3. So 4 means
 * that all stages are done, and -1 means that no stage is marked.
 */
const stages = {
  OPEN: 0,
  CONTRACTED: 1,
  COLLECTING: 1,
  DELIVERED: 2,
  PAID: 3,
  PAID_OUT: 3,
  CLOSED: 4,
  CANCELLED: -1,
} as const;

interface Staged {
  readonly phase: keyof typeof stages;
  readonly dueAt: string | null;
}

/** The stages of a sale, and its current one. */
export const saleProgress = ({ phase }: Staged, { t }: Visit): StageProgress => ({
  stages: Object.values(t.labels('sale.stages', ['promises', 'delivery', 'selling', 'payout'])),
  current: stages[phase],
});

/** Shows the stages with the deadline of the current one. For a cancelled sale, it shows a notice instead. */
export function SaleStages({ of }: { readonly of: Staged }) {
  const visit = useVisit();
  const { t, format } = visit;
  if (of.phase === 'CANCELLED') return <Notice title={t('sale.cancelled')} />;
  const { stages: steps, current } = saleProgress(of, visit);
  return (
    <Steps steps={steps} current={current} note={of.dueAt && t('purchase.due', { day: format.lastDay(of.dueAt) })} />
  );
}
