import { Notice } from '../../../components';
import { Waiting } from '../../../parts/tasks/due';
import { useVisit } from '../../../visit';
import type { OfPurchase, StaffPurchase } from './data';

function chooseText({ phase, tender, dueSteps }: StaffPurchase) {
  const isOfficersTurn = dueSteps.some(({ persons }) => persons.length > 0);
  if (isOfficersTurn) return undefined;
  if (phase === 'OPEN' || phase === 'COMMITTING') return `purchase.waits.${phase}` as const;
  return phase === 'POOLED' && tender?.isSealed && tender.approvedBy ? 'purchase.waits.bids' : undefined;
}

/** Says what the purchase waits for: another officer's step, members' answers, or suppliers' bids. */
export function PurchaseWaiting({ purchase }: OfPurchase) {
  const { t, format } = useVisit();
  const { knownPrice, phase, participants, commitmentsCloseAt: closesAt } = purchase;
  const canStillOrder = knownPrice && phase === 'COMMITTING' && closesAt > format.now;
  const count = canStillOrder ? participants.filter(({ response }) => response === 'NONE').length : 0;
  const text = chooseText(purchase);
  return (
    <>
      {text && <Notice tone="wait">{t(text)}</Notice>}
      {!text && count > 0 && (
        <Notice tone="wait">{t('purchase.known.unanswered', { count, day: format.lastDay(closesAt) })}</Notice>
      )}
      <Waiting of={purchase} />
    </>
  );
}
