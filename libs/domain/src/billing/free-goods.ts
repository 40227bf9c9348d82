// Divides the goods that a supplier gives for free. Purchases and rounds both use this rule.
import { Decimal, sumDecimalsBy, type EnterpriseId } from '@jointly/kernel';

/** What a member ordered, and its part of the goods that are paid for. */
interface Order {
  readonly id: EnterpriseId;
  readonly paid: Decimal | string;
  readonly ordered: string | undefined;
}

export type Weights = readonly { readonly id: EnterpriseId; readonly weight: Decimal }[];

const countMissing = ({ paid, ordered = '0' }: Order): Decimal => Decimal.max(0, Decimal.sub(ordered, paid));

/**
 * Free goods first fill up the orders. The rest is shared in proportion to the filled orders. Example: members ordered
 * 60 and 40 kg, and get 60 and 30 kg of the paid goods. Of 20 free kg, they get 6 and 10 + 4.
 * @param share divides a quantity by weights, and decides who gets an odd piece
 */
export function divideFreeGoods(
  free: Decimal,
  orders: readonly Order[],
  share: (quantity: Decimal, weights: Weights) => ReadonlyMap<string, Decimal | undefined>,
): Map<EnterpriseId, Decimal> {
  const rest = free.minus(sumDecimalsBy(orders, countMissing));
  const fillsAllOrders = rest.gt(0);
  const weights = orders
    .map((order) => {
      const missing = countMissing(order);
      return { id: order.id, missing, weight: fillsAllOrders ? missing.plus(order.paid) : missing };
    })
    .filter(({ weight }) => weight.gt(0));
  if (free.isZero() || weights.length === 0) return new Map();
  const parts = share(fillsAllOrders ? rest : free, weights);
  return new Map(weights.map(({ id, missing }) => [id, Decimal.sum(parts.get(id) ?? 0, fillsAllOrders ? missing : 0)]));
}
