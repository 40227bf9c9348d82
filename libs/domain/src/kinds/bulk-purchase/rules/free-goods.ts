// Free goods come on top of the order. If 110 kg come for the price of 100, members that ordered 60 and 40 kg take 66
// and 44 kg, and still share the costs by 60 and 40.
import { Map as ImmutableMap } from 'immutable';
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

type Parts = ReadonlyMap<EnterpriseId, Decimal>;

function shareBy(purchase: Purchase, free: Decimal, parts: Parts): Parts {
  const weights = [...parts].map(([id, weight]) => ({ id, weight })).filter(({ weight }) => weight.gt(0));
  if (free.isZero() || weights.length === 0) return new Map<EnterpriseId, Decimal>();
  const tieBreaker = { action: purchase.purchaseId, line: 'free' };
  return allocateQuantity(free, weights, purchase.item.unitDecimals, tieBreaker) as Map<EnterpriseId, Decimal>;
}

const hasFreeGoods = ({ freeQuantity }: Pick<Delivery, 'freeQuantity'>): boolean => Number(freeQuantity?.value) > 0;

/** If a release up to 0.6 recorded free goods, all of them go on being shared in proportion to the paid goods. */
const fillsOrdersFirst = ({ deliveries }: Purchase): boolean =>
  deliveries.filter(hasFreeGoods).every(({ fillsOrders }) => fillsOrders === true);

export const fillsOrdersField = (purchase: Purchase, delivery: Pick<Delivery, 'freeQuantity'>) =>
  hasFreeGoods(delivery) && fillsOrdersFirst(purchase) && { fillsOrders: true as const };

/** Free goods first fill up what members ordered. The rest is shared in proportion to the orders. */
export function shareFreeGoods(purchase: Purchase, paidParts: Parts): Parts {
  const free = totalFree(purchase);
  if (free.isZero()) return new Map();
  if (!fillsOrdersFirst(purchase)) return shareBy(purchase, free, paidParts);
  const paid = ImmutableMap(paidParts);
  const ordered = paid.map((part, id) => Decimal.max(part, purchase.confirmation?.shares.get(id)?.quantity.value ?? 0));
  const missing = ordered.map((quantity, id) => quantity.minus(paid.get(id, 0)));
  const rest = free.minus(Decimal.sum(0, ...missing.values()));
  if (rest.lte(0)) return shareBy(purchase, free, new Map(missing));
  const further = shareBy(purchase, rest, new Map(ordered));
  return new Map([...further].map(([id, part]) => [id, part.plus(missing.get(id, 0))]));
}

/** Whether members were billed with other free goods than there are now. */
export const changesFreeGoods = (purchase: Purchase): boolean =>
  purchase.invoices.some(({ voided, sharedBy }) => {
    if (voided || !sharedBy) return false;
    return !sumDecimalsBy([...(sharedBy.free?.values() ?? [])], ({ value }) => value).eq(totalFree(purchase));
  });
