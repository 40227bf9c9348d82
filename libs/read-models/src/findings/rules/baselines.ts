import { days, groupBy, later } from '@jointly/kernel';
import { maxBy } from 'es-toolkit';
import type { Priced, Purchase } from '../observed';
import { sameGoods } from './goods';
import { inOrder, toPart, standingPurchases, type Found, type Rule } from './rule';

/**
 * A baseline is high above this multiple of the usual price. Buying together is meant to cost less than the baseline,
 * so prices paid have the higher factor.
 */
const factors = { ABOVE_BASELINES: 1.5, ABOVE_PRICES_PAID: 2 } as const;
const comparedDays = 365;
const mostCompared = 5;

type Price = Priced & { readonly purchase: Purchase; readonly isPaid: boolean };

const unitAmount = ({ price }: Priced): number => Number(price.amount);

/** The highest of the last prices of other purchases in the year before a baseline. */
function highestBefore(baseline: Price, earlier: readonly Price[]): Price | undefined {
  const since = later(baseline.at, -days(comparedDays));
  const recent = earlier
    .slice(-mostCompared)
    .filter(({ at, purchase }) => at >= since && purchase !== baseline.purchase);
  return maxBy(recent, unitAmount);
}

function findIfFarAbove(baseline: Price, usual: Price | undefined): Found | undefined {
  const variant = usual?.isPaid ? 'ABOVE_PRICES_PAID' : 'ABOVE_BASELINES';
  if (!usual || unitAmount(baseline) <= factors[variant] * unitAmount(usual)) return undefined;
  const { purchase, price, sequence } = baseline;
  const parts = [baseline, ...(usual.purchase === purchase ? [] : [usual])].map((one) => toPart(one.purchase, one));
  const figures = { price, usualPrice: usual.price };
  return { key: sequence, steps: [usual, baseline], parts, variant, subject: purchase.goods, ...figures };
}

/** The high baselines among the prices of the same goods. One that is too high is not compared with later ones. */
function findHighBaselines(prices: readonly Price[]): Found[] {
  const baselines: Price[] = [];
  const paid: Price[] = [];
  const found: Found[] = [];
  for (const price of inOrder(prices)) {
    if (price.isPaid) {
      paid.push(price);
      continue;
    }
    const { purchase } = price;
    const paidInSamePurchase = purchase.paid && { ...purchase.paid, purchase, isPaid: true };
    const compared = [highestBefore(price, baselines), highestBefore(price, paid), paidInSamePurchase];
    const high = compared.map((usual) => findIfFarAbove(price, usual)).find(Boolean);
    if (high) found.push(high);
    else baselines.push(price);
  }
  return found;
}

export const highBaseline: Rule = (observed) => {
  const prices = standingPurchases(observed).flatMap((purchase) => [
    ...purchase.baselines.map((baseline) => ({ ...baseline, purchase, isPaid: false })),
    ...(purchase.paid ? [{ ...purchase.paid, purchase, isPaid: true }] : []),
  ]);
  const keyOf = ({ purchase: { goods, unit }, price }: Price) => [sameGoods(goods), sameGoods(unit), price.currency];
  return [...groupBy(prices, (price) => keyOf(price).join('/')).values()].flatMap(findHighBaselines);
};
