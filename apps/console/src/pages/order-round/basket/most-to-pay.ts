import type { Money } from '../../../texts/formatter';
import type { Visit } from '../../../visit';

/**
 * Says what "You pay at most" includes. `mostToPay` exceeds `limitWithTax` only if a basket has goods that are weighed,
 * since these may turn out heavier than ordered.
 */
export function explainMostToPay(t: Visit['t'], baskets: readonly Record<'mostToPay' | 'limitWithTax', Money>[]) {
  const hasWeighedGoods = baskets.some(({ mostToPay, limitWithTax }) => mostToPay.amount !== limitWithTax.amount);
  return t(hasWeighedGoods ? 'round.basket.withCostsAndWeight' : 'round.basket.withCosts');
}
