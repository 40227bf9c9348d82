import { quantityToDecimal, type EnterpriseId, type Money, type Quantity } from '@jointly/kernel';
import type { Purchase } from '../state/purchase';
import { toMoney } from './bounds';
import { isBanded, quotedPool, requireAwardedOffer } from './pool';
import { highestShare, poolCost } from './pricing';

/**
 * Estimates the most that the member would pay for this quantity under the awarded offer, with all charges. The price
 * depends on the pool, the quantity that all members buy together. If members may not see each other's quantities
 * (`isBanded`), the estimate uses the coarse figure that was last published for the pool, and not the exact quantity.
 */
export function estimatedCost(purchase: Purchase, enterprise: EnterpriseId, quantity: Quantity): Money {
  const wantedQuantity = quantityToDecimal(quantity);
  const pool = quotedPool(purchase, enterprise, wantedQuantity, isBanded(purchase));
  const costOfPool = poolCost(requireAwardedOffer(purchase), purchase, pool.quantity);
  return toMoney(highestShare(costOfPool, pool, wantedQuantity), purchase);
}
