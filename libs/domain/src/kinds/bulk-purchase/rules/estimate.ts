import { quantityToDecimal, type EnterpriseId, type Money, type Quantity, Decimal } from '@jointly/kernel';
import { estimateBill } from './pricing';
import type { Purchase } from '../state/purchase';
import { toMoney } from './bounds';
import { isBanded, quotedPool, awardedOffer, requireAwardedOffer } from './pool';

/**
 * Estimates the most that the member would pay for this quantity under the awarded offer, with all charges. The price
 * depends on the pool, the quantity that all members buy together. If members may not see each other's quantities
 * (`isBanded`), the estimate uses the coarse figure that was last published for the pool, and not the exact quantity.
 */
export function estimatedCost(purchase: Purchase, enterprise: EnterpriseId, quantity: Quantity): Money {
  const wantedQuantity = quantityToDecimal(quantity);
  const pool = quotedPool(purchase, enterprise, wantedQuantity, isBanded(purchase));
  return toMoney(estimateBill(requireAwardedOffer(purchase), purchase, pool, wantedQuantity).landed, purchase);
}

/** What a cost without tax is multiplied by, to include the tax that the association can't reclaim. */
export function estimateTaxFactor(purchase: Purchase): Decimal {
  const offer = awardedOffer(purchase);
  if (!offer || purchase.terms.taxRate === undefined) return new Decimal(1);
  const quantity = quantityToDecimal(purchase.confirmation?.quantity ?? purchase.terms.minimumQuantity);
  const { landed, net } = estimateBill(offer, purchase, { quantity, members: 1 }, quantity);
  return net.isZero() ? new Decimal(1) : landed.div(net);
}

/** Makes a member's share of the order comparable with its maximum price. */
export const withSupplierTax = (purchase: Purchase, cost: Money): Money =>
  toMoney(estimateTaxFactor(purchase).times(cost.minor).floor(), purchase);

/** Makes a member's estimated cost comparable with a price alone. */
export const withoutSupplierTax = (purchase: Purchase, cost: Money): Money =>
  toMoney(Decimal.div(cost.minor, estimateTaxFactor(purchase)).round(), purchase);
