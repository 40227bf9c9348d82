import { Card, Figure, Notice, present } from '../../../components';
import { getAnsweredQuantity } from './answer';
import type { MyPurchase, Parts } from './member.query';
import { useVisit, type Visit } from '../../../visit';

/** Phases in which nobody can order yet. What a member asked for is all that is known of it. */
const beforeOrders: readonly MyPurchase['phase'][] = ['DRAFT', 'OPEN', 'POOLED', 'TENDERING', 'AWARDED'];

/** Whether the member's order counts. */
export const isBuyer = ({ part }: MyPurchase): boolean => part?.commitment?.status === 'BINDING';

/** What the member gets or, before the delivery, what it ordered. A member that only asked for goods gets none. */
export function getFinalQuantity(purchase: MyPurchase) {
  const answerCounts = beforeOrders.includes(purchase.phase) || isBuyer(purchase);
  return purchase.part?.acceptedQuantity ?? (answerCounts ? getAnsweredQuantity(purchase) : undefined);
}

/** A sentence about what the member ordered, if its goods were handed out or it gets less than that. */
function compareWithOrder({ t, format }: Visit, { part }: MyPurchase, finalValue: string): string | undefined {
  const ordered = part?.commitment?.quantity;
  if (!ordered) return undefined;
  if (part.isHandedOut) return t('purchase.myOrder.handedOut', { ordered: format.quantity(ordered) });
  const getsLess = Number(finalValue) < Number(ordered.value);
  return getsLess ? t('purchase.myOrder.reduced', { ordered: format.quantity(ordered) }) : undefined;
}

/** The member's quantity once it can't be changed, with a note that says why, or why it is less than was ordered. */
export function FinalQuantity({ purchase }: Parts) {
  const visit = useVisit();
  const { t, format } = visit;
  const quantity = getFinalQuantity(purchase);
  if (!quantity) return beforeOrders.includes(purchase.phase) ? null : <Notice>{t('purchase.myOrder.none')}</Notice>;
  const notes = [
    compareWithOrder(visit, purchase, quantity.value),
    purchase.phase === 'ORDERED' && t('purchase.myOrder.confirmed'),
  ];
  return (
    <Card
      title={t('purchase.answer.quantityLabel')}
      note={present(notes).join(' ')}
      action={<Figure value={format.quantity(quantity)} />}
    />
  );
}
