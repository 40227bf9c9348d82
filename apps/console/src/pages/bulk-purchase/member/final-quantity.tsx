import { Card, Figure, Notice, present } from '../../../components';
import { answeredQuantity } from './answer';
import type { MyPurchase, Parts } from './member.query';
import { useVisit } from '../../../visit';

/** Phases in which nobody can order yet. What a member asked for is all that is known of it. */
const beforeOrders: readonly MyPurchase['phase'][] = ['DRAFT', 'OPEN', 'POOLED', 'TENDERING', 'AWARDED'];

/** Whether the member's order counts. */
export const isBuyer = ({ part }: MyPurchase): boolean => part?.commitment?.status === 'BINDING';

/** What the member gets or, before the delivery, what it ordered. A member that only asked for goods gets none. */
export function finalQuantity(purchase: MyPurchase) {
  const answerCounts = beforeOrders.includes(purchase.phase) || isBuyer(purchase);
  return purchase.part?.acceptedQuantity ?? (answerCounts ? answeredQuantity(purchase) : undefined);
}

/** The member's quantity once it can't be changed, with a note that says why, or why it is less than was ordered. */
export function FinalQuantity({ purchase }: Parts) {
  const { t, format } = useVisit();
  const quantity = finalQuantity(purchase);
  if (!quantity) return beforeOrders.includes(purchase.phase) ? null : <Notice>{t('purchase.myOrder.none')}</Notice>;
  const ordered = purchase.part?.commitment?.quantity;
  const isLess = ordered !== undefined && Number(quantity.value) < Number(ordered.value);
  const isHandedOut = purchase.part?.isHandedOut;
  const notes = [
    ordered &&
      (isHandedOut || isLess) &&
      t(isHandedOut ? 'purchase.myOrder.handedOut' : 'purchase.myOrder.reduced', { ordered: format.quantity(ordered) }),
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
