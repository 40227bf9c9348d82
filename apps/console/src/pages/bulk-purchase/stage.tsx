import { Steps, Notice } from '../../components';
import type { StageProgress } from '../../parts/joint-actions/progress';
import { useVisit, type Visit } from '../../visit';

/**
 * People see the phases of a purchase as five stages: requests (0), offers (1), orders (2), delivery (3) and
 * payment (4). The number 5 means that all stages are done, and -1 that the purchase ended early.
 */
const stageByPhase = {
  DRAFT: 0,
  OPEN: 0,
  POOLED: 1,
  TENDERING: 1,
  AWARDED: 1,
  COMMITTING: 2,
  ORDERED: 3,
  DELIVERING: 3,
  SETTLING: 4,
  CLOSED: 5,
  FAILED: -1,
  CANCELLED: -1,
} as const;

export type Phase = keyof typeof stageByPhase;

interface Staged {
  readonly phase: Phase;
  readonly knownPrice?: object | null;
  readonly demandClosesAt: string;
  readonly commitmentsCloseAt: string;
}

/** The deadline of the current stage. Only the stages of requests and of orders end at a fixed time. */
function getDeadline({ phase, demandClosesAt, commitmentsCloseAt }: Staged): string | undefined {
  if (stageByPhase[phase] === stageByPhase.OPEN) return demandClosesAt;
  if (stageByPhase[phase] === stageByPhase.COMMITTING) return commitmentsCloseAt;
  return undefined;
}

/** The stages of a purchase, and its current one. At a known price, an approval replaces requests and offers. */
export function purchaseProgress(purchase: Staged, { t }: Visit): StageProgress {
  const { knownPrice, phase } = purchase;
  const firstStages = knownPrice ? (['approval'] as const) : (['demand', 'offers'] as const);
  const stage = stageByPhase[phase];
  return {
    stages: Object.values(t.labels('purchase.stages', [...firstStages, 'order', 'delivery', 'payment'])),
    current: knownPrice && stage > 0 ? stage - 1 : stage,
    dueAt: getDeadline(purchase),
  };
}

/** The stages, with the deadline of the current one. */
export function PurchaseStages({ of }: { readonly of: Staged }) {
  const visit = useVisit();
  const { stages: steps, current, dueAt } = purchaseProgress(of, visit);
  const isDeadlineAhead = dueAt && dueAt > visit.format.now;
  const note = isDeadlineAhead && visit.t('common.closes', { day: visit.format.lastDay(dueAt) });
  return failedOrWasCancelled(of.phase) ? null : <Steps steps={steps} current={current} note={note} />;
}

/** When the ordered goods are expected, if a coordinator has said so. */
export function ExpectedDelivery({ purchase }: { readonly purchase: Staged & { readonly deliveryAt: string | null } }) {
  const { t, format } = useVisit();
  const { phase, deliveryAt } = purchase;
  const isAtDeliveryStage = stageByPhase[phase] === stageByPhase.ORDERED;
  if (!deliveryAt || !isAtDeliveryStage) return null;
  return <Notice>{t('message.goodsExpected', { time: format.dayAndTime(deliveryAt) })}</Notice>;
}

export const isOver = (phase: Phase): boolean => phase === 'CLOSED' || failedOrWasCancelled(phase);

/** Whether the purchase is at the stage in which requests are closed, and officers collect offers and choose one. */
export const comparesOffers = (phase: Phase): boolean => stageByPhase[phase] === stageByPhase.TENDERING;

/** Whether members can answer now: at first how much they need, and after the award whether they order. */
export const membersCanAnswer = ({ phase }: Staged): boolean => phase === 'OPEN' || phase === 'COMMITTING';

/** Whether the purchase failed or was cancelled. */
const failedOrWasCancelled = (phase: Phase): boolean => phase === 'FAILED' || phase === 'CANCELLED';
