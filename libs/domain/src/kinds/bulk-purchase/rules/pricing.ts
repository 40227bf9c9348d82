// Calculates what members pay together under an offer. An offer has price tiers: the larger the joint quantity, the
// later the tier that applies. A "landed" cost or price includes freight, all other charges and the association's fee.
import { sortBy } from 'es-toolkit';
import { Decimal, orThrow, quantityToDecimal, sumDecimalsBy, type EnterpriseId, type Quantity } from '@jointly/kernel';
import { calculateBill } from '../../../billing/member-bill';
import { findAgreedRate } from '../state/supplier-tax';
import { inMinor } from '../../../joint-action/amounts';
import { roundedPart } from '../../../parts/tax';
import { pricePerUnit, priceTimes, type UnitPrice } from '../../../framework/price';
import { unitPriceAt, type Tier } from '../../../parts/tiers';
import type { Offer, Purchase, Commitment } from '../state/purchase';
import type { Priced } from '../state/exchange';

/** A joint quantity and the number of members that buy it. */
export interface Pool {
  readonly quantity: Decimal;
  readonly members: number;
}

/**
 * The cost of a pool in whole minor units: the part that is shared by quantity, and the part that is shared equally.
 */
interface PoolCost {
  readonly byQuantity: Decimal;
  readonly byHead: Decimal;
}

/** Whether the quantity reaches the first tier of an offer and its minimum order. */
export const canBeOrdered = ({ tiers, minimumOrder }: Offer, quantity: Decimal): boolean =>
  quantity.gte(minimumOrder?.value ?? 0) && unitPriceAt(tiers, quantity) !== undefined;

/** The first tier that the quantity does not reach. */
export const nextTier = (tiers: readonly Tier[], quantity: Decimal): Tier | undefined =>
  tiers.find(({ from }) => quantity.lt(from));

/** The highest price of all tiers, in major units. No quantity costs more. */
export const highestPrice = (tiers: readonly Pick<Tier, 'unitPrice'>[]): Decimal =>
  Decimal.max(0, ...tiers.map(({ unitPrice }) => unitPrice.amount));

/** An estimate, or an order that was corrected, can be below the first tier. It then has the price of that tier. */
export const estimatedUnitPrice = (tiers: readonly Tier[], quantity: Decimal): UnitPrice =>
  unitPriceAt(tiers, quantity) ?? orThrow(tiers[0], 'the first price tier').unitPrice;

/** Rounds to whole minor units. A fraction of one is rounded up, since nobody can be paid less than one coin. */
const roundToPayable = (minor: Decimal): Decimal => (minor.lt(1) ? minor.ceil() : minor.round());

/** The goods at the pool's tier, rounded once, and the offer's charges. */
function listPoolCosts({ tiers, charges }: Priced, { terms, currency }: Purchase, quantity: Decimal) {
  const goods = roundToPayable(inMinor(priceTimes(estimatedUnitPrice(tiers, quantity), quantity), currency));
  return [
    { kind: 'GOODS' as const, minor: goods, isByHead: false },
    ...charges.map(({ kind, amount }) => ({
      kind,
      minor: new Decimal(amount.minor),
      isByHead: terms.allocation[kind] === 'EQUAL',
    })),
  ];
}

/** The cost of goods, charges and the association's fee without tax, shared by the methods in the terms. */
export function poolCost(offer: Priced, purchase: Purchase, quantity: Decimal): PoolCost {
  const costs = listPoolCosts(offer, purchase, quantity);
  const byQuantity = sumDecimalsBy(costs, ({ minor, isByHead }) => (isByHead ? 0 : minor));
  const byHead = sumDecimalsBy(costs, ({ minor, isByHead }) => (isByHead ? minor : 0));
  const fee = roundedPart(byQuantity.plus(byHead), purchase.fee);
  // If the terms state a rate of tax, each member pays the fee on its own costs, so it is never shared equally.
  return purchase.terms.allocation.FEE === 'EQUAL' && purchase.terms.taxRate === undefined
    ? { byQuantity, byHead: byHead.plus(fee) }
    : { byQuantity: byQuantity.plus(fee), byHead };
}

/** The cost of the whole pool with all charges, in minor units. */
export const landedTotal = (offer: Priced, purchase: Purchase, quantity: Decimal): Decimal => {
  const { byQuantity, byHead } = poolCost(offer, purchase, quantity);
  return byQuantity.plus(byHead);
};

/** The cost per unit with all charges, if the pool has this quantity. */
export const landedPrice = (offer: Priced, purchase: Purchase, quantity: Decimal): UnitPrice =>
  pricePerUnit(landedTotal(offer, purchase, quantity), quantity, purchase.currency);

/**
 * The most that a member with the quantity `taken` can have to pay, in minor units. Its shares are rounded up: 100.00
 * by quantity and 10.00 by head, for 3 members with 1 kg each, give 33.34 + 3.34. Its maximum price has to cover
 * `landed`, which includes the tax that the association can't reclaim. Terms without a rate say nothing of tax.
 */
export function estimateBill(offer: Priced, purchase: Purchase, pool: Pool, taken: Decimal) {
  const shareOf = (minor: Decimal, isByHead: boolean) =>
    (isByHead ? minor.div(pool.members) : minor.times(taken).div(pool.quantity)).ceil();
  if (purchase.terms.taxRate === undefined) {
    const { byQuantity, byHead } = poolCost(offer, purchase, pool.quantity);
    const net = shareOf(byQuantity, false).plus(shareOf(byHead, true));
    return { landed: net, net, tax: 0 };
  }
  const costs = listPoolCosts(offer, purchase, pool.quantity).map(({ kind, minor, isByHead }) => {
    const share = shareOf(minor, isByHead);
    const tax = share.times(findAgreedRate(purchase.terms, kind) ?? 0).ceil();
    return { kind, minor: share.toNumber(), tax: tax.toNumber() };
  });
  const { net, tax, total } = calculateBill(costs, purchase);
  return { landed: new Decimal(purchase.salesTax === undefined ? total : net), net: new Decimal(net), tax };
}

export const sumQuantities = (quantities: Iterable<Quantity>): Decimal =>
  Decimal.sum(0, ...Array.from(quantities, quantityToDecimal));

/** The pool of these demands or commitments. */
export const toPool = (parts: ReadonlyMap<EnterpriseId, Commitment> | Purchase['demands']): Pool => ({
  quantity: sumQuantities([...parts.values()].map(({ quantity }) => quantity)),
  members: parts.size,
});

/**
 * Sorts entries by the member's id. The events about members may need several appends to the log, and each append
 * continues where the last one ended. So their order must always be the same.
 */
export const sortedById = <Value>(
  entries: Iterable<readonly [EnterpriseId, Value]>,
): (readonly [EnterpriseId, Value])[] => sortBy([...entries], [([key]) => key]);
