import { Notice, Steps } from '../../components';
import type { StageProgress } from '../../parts/joint-actions/progress';
import { useVisit, type Visit } from '../../visit';

/** The position of each phase among the four stages that people see; 4 is after all of them, and -1 marks none. */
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

/** The stages with the deadline of the current one, or that the sale was cancelled. */
export function SaleStages({ of }: { readonly of: Staged }) {
  const visit = useVisit();
  const { t, format } = visit;
  if (of.phase === 'CANCELLED') return <Notice title={t('sale.cancelled')} />;
  const { stages: steps, current } = saleProgress(of, visit);
  return (
    <Steps steps={steps} current={current} note={of.dueAt && t('purchase.due', { day: format.lastDay(of.dueAt) })} />
  );
}
