// Estimates a member's cost before the invoice comes. A maximum price includes the supplier's tax that the association
// can't reclaim, while shares of the order and prices alone are without tax. So costs are converted both ways.
import { quantityToDecimal, type EnterpriseId, type Money, type Quantity, Decimal } from '@jointly/kernel';
import { type Pool, estimateBill } from './pricing';
import { type Purchase, type Share } from '../state/purchase';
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
function estimateTaxFactor(purchase: Purchase, pool: Pool, taken: Quantity): Decimal {
  const offer = awardedOffer(purchase);
  if (!offer || pool.members === 0) return new Decimal(1);
  const { landed, net } = estimateBill(offer, purchase, pool, quantityToDecimal(taken));
  return net.isZero() ? new Decimal(1) : landed.div(net);
}

/** Makes a share of the order comparable with a maximum price. */
export function withSupplierTax(purchase: Purchase, { quantity, cost }: Share): Money {
  const { terms, confirmation: order } = purchase;
  if (terms.taxRate === undefined || !order) return cost;
  const pool = { quantity: quantityToDecimal(order.quantity), members: order.shares.size };
  return toMoney(estimateTaxFactor(purchase, pool, quantity).times(cost.minor).round(), purchase);
}

/** Makes a member's estimated cost comparable with a price alone. */
export function withoutSupplierTax(purchase: Purchase, member: EnterpriseId, { quantity, cost }: Share): Money {
  if (purchase.terms.taxRate === undefined || cost.minor === 0) return cost;
  const pool = quotedPool(purchase, member, quantityToDecimal(quantity), isBanded(purchase));
  return toMoney(Decimal.div(cost.minor, estimateTaxFactor(purchase, pool, quantity)).round(), purchase);
}
