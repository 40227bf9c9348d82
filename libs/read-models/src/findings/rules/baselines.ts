import { daysBefore, groupBy } from '@jointly/kernel';
import { compact, maxBy, partition } from 'es-toolkit';
import type { Found, Observed, Priced } from '../observed';
import { sameGoods } from './goods';
import { inOrder, toPart, standingPurchases, type Rule } from './rule';

/**
 * A baseline is high above this multiple of the usual price. Buying together is meant to cost less than the baseline,
 * so prices paid have the higher factor.
 */
const factors = { ABOVE_BASELINES: 1.5, ABOVE_PRICES_PAID: 2 } as const;
const comparedDays = 365;
const mostCompared = 5;

const unitAmount = ({ price }: Priced): number => Number(price.amount);

/** The baselines of all purchases and the prices that were paid, each with its purchase. */
const listPrices = (observed: Observed) =>
  standingPurchases(observed).flatMap((purchase) =>
    compact([...purchase.baselines, purchase.paid]).map((one) => ({
      ...purchase,
      ...one,
      isPaid: one === purchase.paid,
    })),
  );
type Price = ReturnType<typeof listPrices>[number];

/** The highest of the last prices of other purchases in the year before a baseline. */
function highestBefore(baseline: Price, earlier: readonly Price[]): Price | undefined {
  const since = daysBefore(baseline.at, comparedDays);
  return maxBy(
    earlier.slice(-mostCompared).filter(({ at, id }) => at >= since && id !== baseline.id),
    unitAmount,
  );
}

const variantOf = ({ isPaid }: Price) => (isPaid ? 'ABOVE_PRICES_PAID' : 'ABOVE_BASELINES');

/** The high baselines among the prices of the same goods. One that is too high is not compared with later ones. */
function findHighBaselines(prices: readonly Price[]): Found[] {
  const [paid, declared] = partition(inOrder(prices), ({ isPaid }) => isPaid);
  const accepted: Price[] = [];
  return declared.flatMap((baseline) => {
    const { id, sequence: key, price, goods: subject } = baseline;
    const compared = [
      highestBefore(baseline, accepted),
      highestBefore(
        baseline,
        paid.filter(({ sequence }) => sequence < key),
      ),
      paid.find((one) => one.id === id),
    ];
    const usual = compared.find((one) => one && unitAmount(baseline) > factors[variantOf(one)] * unitAmount(one));
    if (!usual) {
      accepted.push(baseline);
      return [];
    }
    const parts = (usual.id === id ? [baseline] : [baseline, usual]).map(toPart);
    return { key, steps: [usual, baseline], parts, variant: variantOf(usual), subject, price, usualPrice: usual.price };
  });
}

export const highBaseline: Rule = (observed) => {
  const keyOf = ({ goods, unit, price }: Price) => [sameGoods(goods), sameGoods(unit), price.currency].join('/');
  return [...groupBy(listPrices(observed), keyOf).values()].flatMap(findHighBaselines);
};

export const lateBaseline: Rule = (observed) =>
  standingPurchases(observed).flatMap(({ lateBaselines = [], ...purchase }) =>
    lateBaselines.map(({ before, after }) => ({
      key: after.sequence,
      steps: [before, after],
      parts: [toPart({ ...purchase, ...after })],
      subject: purchase.goods,
      price: after.price,
      usualPrice: before.price,
    })),
  );
