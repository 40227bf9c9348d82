// Free goods come on top of the order. If 110 kg come for the price of 100, members that ordered 60 and 40 kg take 66
// and 44 kg, and still share the costs by 60 and 40.
import { allocateQuantity, Decimal, sumDecimalsBy, type EnterpriseId } from '@jointly/kernel';
import { divideFreeGoods } from '../../../billing/free-goods';
import type { Delivery, Purchase } from '../state/purchase';

/** What the supplier may charge for. Rejected goods are taken off the free ones first. */
export function countPayable(delivery: Pick<Delivery, 'quantity' | 'freeQuantity' | 'inspection'>): Decimal {
  const { quantity, freeQuantity, inspection } = delivery;
  return Decimal.min(Decimal.sub(quantity.value, freeQuantity?.value ?? 0), (inspection?.accepted ?? quantity).value);
}

/** The free goods that inspections have accepted so far. */
export const totalFree = ({ deliveries }: Purchase): Decimal =>
  sumDecimalsBy([...deliveries.values()], (delivery) =>
    delivery.inspection ? Decimal.sub(delivery.inspection.accepted.value, countPayable(delivery)) : 0,
  );

const hasFreeGoods = ({ freeQuantity }: Pick<Delivery, 'freeQuantity'>): boolean => Number(freeQuantity?.value) > 0;

/** If a release up to 0.6 recorded free goods, all of them go on being shared in proportion to the paid goods. */
const fillsOrdersFirst = ({ deliveries }: Purchase): boolean =>
  deliveries.filter(hasFreeGoods).every(({ fillsOrders }) => fillsOrders === true);

/** Marks a new delivery whose free goods first make up for what is missing of members' orders. */
export const fillsOrdersField = (purchase: Purchase, delivery: Pick<Delivery, 'freeQuantity'>) =>
  hasFreeGoods(delivery) && fillsOrdersFirst(purchase) && { fillsOrders: true as const };

/** Each member's part of the free goods, given its part of the paid ones. */
export function shareFreeGoods(purchase: Purchase, paidParts: ReadonlyMap<EnterpriseId, Decimal>) {
  const sharesToFill = fillsOrdersFirst(purchase) ? purchase.confirmation?.shares : undefined;
  const orders = [...paidParts].map(([id, paid]) => ({ id, paid, ordered: sharesToFill?.get(id)?.quantity.value }));
  return divideFreeGoods(totalFree(purchase), orders, (quantity, weights) =>
    allocateQuantity(quantity, weights, purchase.item.unitDecimals, { action: purchase.purchaseId, line: 'free' }),
  );
}

/**
 * Whether members were billed with other free goods than there are now. An invoice's `sharedBy` has the members'
 * quantities at the time when it was billed to them.
 */
export const changesFreeGoods = (purchase: Purchase): boolean =>
  purchase.invoices.some(({ voided, sharedBy }) => {
    if (voided || !sharedBy) return false;
    return !sumDecimalsBy([...(sharedBy.free?.values() ?? [])], ({ value }) => value).eq(totalFree(purchase));
  });
