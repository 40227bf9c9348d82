// Upper limits on the members and amounts of a purchase. Commands check their input against these limits, so that all
// later calculations stay within the integers that JavaScript represents exactly.
import { Decimal, money, sumDecimalsBy, type Money, type Refusal } from '@jointly/kernel';
import { inMinor } from '../../../joint-action/amounts';
import { highestPrice } from './pricing';
import { refusal } from '../refusals';
import type { Baseline, Purchase } from '../state/purchase';
import type { Priced } from '../state/exchange';

/** The most members of a purchase, since some decisions are about all of them at once. */
export const mostMembers = 2_000;

/**
 * The largest total of a purchase in minor units. It is far below the limit of exact numbers, so that sums over
 * purchases are exact too.
 */
const largestAmount = new Decimal(10).pow(14);

/** The refusal if the amount, in minor units, is too large. */
export const amountRefusal = (amount: Decimal, field: string): Refusal | undefined =>
  amount.lte(largestAmount) ? undefined : refusal('AMOUNT_TOO_LARGE', { field });

/** The highest total for this quantity, at the highest price of all tiers. */
export function highestTotal({ tiers, charges }: Priced, { currency }: Purchase, quantity: Decimal) {
  const goods = inMinor(highestPrice(tiers).times(quantity), currency);
  return goods.plus(sumDecimalsBy(charges, ({ amount }) => amount.minor));
}

/** The highest price that this quantity could cost alone, by any baseline that was not rejected, in minor units. */
export function highestCostAlone({ baselines, currency }: Purchase, quantity: Decimal): Decimal {
  const highestBaselinePrice = ({ schedule, memberPrices }: Baseline) => highestPrice([...schedule, ...memberPrices]);
  const dearest = Decimal.max(0, ...[...baselines.values()].map(highestBaselinePrice));
  return inMinor(dearest.times(quantity), currency);
}

/** Turns minor units into money in the purchase's currency. The amount must be within the limit above. */
export const toMoney = (minor: Decimal, { currency }: Pick<Purchase, 'currency'>): Money =>
  money(minor.toNumber(), currency);
