import { Card, Figure, Notice, present } from '../../../components';
import { getAnsweredQuantity } from './answer';
import type { MyPurchase, Parts } from './member.query';
import { useVisit, type Visit } from '../../../visit';

/** The phases in which nobody can order yet. In these, the member's quantity is the one that it requested. */
const phasesBeforeOrders: readonly MyPurchase['phase'][] = ['DRAFT', 'OPEN', 'POOLED', 'TENDERING', 'AWARDED'];

/** Whether the member has placed a binding order. */
export const isBuyer = ({ part }: MyPurchase): boolean => part?.commitment?.status === 'BINDING';

/**
 * Returns the member's share of the delivered goods. Before the delivery, it returns the quantity that the member
 * ordered or requested. Once members can order, a request without an order gives undefined.
 */
export function getFinalQuantity(purchase: MyPurchase) {
  const answerCounts = phasesBeforeOrders.includes(purchase.phase) || isBuyer(purchase);
  return purchase.part?.acceptedQuantity ?? (answerCounts ? getAnsweredQuantity(purchase) : undefined);
}

/** A sentence about what the member ordered, if its goods were handed out or it gets less than that. */
function compareWithOrder({ t, format }: Visit, { part }: MyPurchase, finalValue: string): string | undefined {
  const orderedQuantity = part?.commitment?.quantity;
  if (!orderedQuantity) return undefined;
  if (part.isHandedOut) return t('purchase.myOrder.handedOut', { ordered: format.quantity(orderedQuantity) });
  const getsLess = Number(finalValue) < Number(orderedQuantity.value);
  return getsLess ? t('purchase.myOrder.reduced', { ordered: format.quantity(orderedQuantity) }) : undefined;
}

/** The member's quantity once it can't be changed, with a note that says why, or why it is less than was ordered. */
export function FinalQuantity({ purchase }: Parts) {
  const visit = useVisit();
  const { t, format } = visit;
  const quantity = getFinalQuantity(purchase);
  if (!quantity)
    return phasesBeforeOrders.includes(purchase.phase) ? null : <Notice>{t('purchase.myOrder.none')}</Notice>;
  const returned = purchase.part?.returnedQuantity;
  const notes = [
    compareWithOrder(visit, purchase, quantity.value),
    returned && t('returns.part', { quantity: format.quantity(returned) }),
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
