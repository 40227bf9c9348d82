// Free goods come on top of the order. If 110 kg come for the price of 100, members that ordered 60 and 40 kg take 66
// and 44 kg, and still share the costs by 60 and 40.
import { allocateQuantity, Decimal, sumDecimalsBy, type EnterpriseId } from '@jointly/kernel';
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

/** Shares the free goods in proportion to the goods that members pay for. */
export function shareFreeGoods(purchase: Purchase, paidParts: ReadonlyMap<EnterpriseId, Decimal>) {
  const free = totalFree(purchase);
  const weights = [...paidParts].map(([id, weight]) => ({ id, weight })).filter(({ weight }) => weight.gt(0));
  if (free.isZero() || weights.length === 0) return new Map<EnterpriseId, Decimal>();
  const tieBreaker = { action: purchase.purchaseId, line: 'free' };
  return allocateQuantity(free, weights, purchase.item.unitDecimals, tieBreaker) as Map<EnterpriseId, Decimal>;
}

/** Whether members were billed with other free goods than there are now. */
export const changesFreeGoods = (purchase: Purchase): boolean =>
  purchase.invoices.some(({ voided, sharedBy }) => {
    if (voided || !sharedBy) return false;
    return !sumDecimalsBy([...(sharedBy.free?.values() ?? [])], ({ value }) => value).eq(totalFree(purchase));
  });
