import { quantityToDecimal, type EnterpriseId, type Money, type Quantity } from '@jointly/kernel';
import type { Purchase } from '../state/purchase';
import { toMoney } from './bounds';
import { isBanded, quotedPool, requireAwardedOffer } from './pool';
import { highestShare, poolCost } from './pricing';

/**
 * The most that the member would pay for this quantity. If members may not see each other's quantities, it is
 * calculated for the last published step of the pool (see `quotedPool`) and not for the exact quantity.
 */
export function estimatedCost(purchase: Purchase, enterprise: EnterpriseId, quantity: Quantity): Money {
  const wanted = quantityToDecimal(quantity);
  const pool = quotedPool(purchase, enterprise, wanted, isBanded(purchase));
  const costOfPool = poolCost(requireAwardedOffer(purchase), purchase, pool.quantity);
  return toMoney(highestShare(costOfPool, pool, wanted), purchase);
}
