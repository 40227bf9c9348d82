import { daysBefore, groupBy } from '@jointly/kernel';
import { compact, maxBy, partition } from 'es-toolkit';
import type { Found, Observed, Priced } from '../observed';
import { toSameGoodsKey } from './goods';
import { inOrder, toPart, standingPurchases, type Rule } from './rule';

/**
 * A baseline is what members would pay alone, so an inflated one overstates the savings. It counts as high if it is
 * above this multiple of the usual price. Buying together is meant to cost less than the baseline, so prices paid have
 * the higher factor.
 */
const factors = { ABOVE_BASELINES: 1.5, ABOVE_PRICES_PAID: 2 } as const;
const comparedDays = 365;
const mostCompared = 5;

const unitAmount = ({ price }: Priced): number => Number(price.amount);

/** The baselines of all purchases and the prices that were paid, each with its purchase. */
const listPrices = (observed: Observed) =>
  standingPurchases(observed).flatMap((purchase) =>
    compact([...purchase.baselines, purchase.paid]).map((priced) => ({
      ...purchase,
      ...priced,
      isPaid: priced === purchase.paid,
    })),
  );
type Price = ReturnType<typeof listPrices>[number];

/** The highest of the last prices of other purchases in the year before a baseline. */
function findHighestBefore(baseline: Price, earlier: readonly Price[]): Price | undefined {
  const since = daysBefore(baseline.at, comparedDays);
  const comparable = earlier.slice(-mostCompared).filter(({ at, id }) => at >= since && id !== baseline.id);
  return maxBy(comparable, unitAmount);
}

const chooseVariant = ({ isPaid }: Price) => (isPaid ? 'ABOVE_PRICES_PAID' : 'ABOVE_BASELINES');

const isFarAbove = (baseline: Price, usual: Price): boolean =>
  unitAmount(baseline) > factors[chooseVariant(usual)] * unitAmount(usual);

/** The high baselines among the prices of the same goods. One that is too high is not compared with later ones. */
function findHighBaselines(prices: readonly Price[]): Found[] {
  const [paid, declared] = partition(inOrder(prices), ({ isPaid }) => isPaid);
  const accepted: Price[] = [];
  const findings: Found[] = [];
  for (const baseline of declared) {
    const paidEarlier = paid.filter(({ sequence }) => sequence < baseline.sequence);
    const paidInSamePurchase = paid.find(({ id }) => id === baseline.id);
    const candidates = [
      findHighestBefore(baseline, accepted),
      findHighestBefore(baseline, paidEarlier),
      paidInSamePurchase,
    ];
    const usual = compact(candidates).find((candidate) => isFarAbove(baseline, candidate));
    if (usual) findings.push(describeHighBaseline(baseline, usual));
    else accepted.push(baseline);
  }
  return findings;
}

function describeHighBaseline(baseline: Price, usual: Price): Found {
  const purchases = usual.id === baseline.id ? [baseline] : [baseline, usual];
  return {
    key: baseline.sequence,
    steps: [usual, baseline],
    parts: purchases.map(toPart),
    variant: chooseVariant(usual),
    subject: baseline.goods,
    price: baseline.price,
    usualPrice: usual.price,
  };
}

export const highBaseline: Rule = (observed) => {
  const toGoodsKey = ({ goods, unit, price }: Price) =>
    [toSameGoodsKey(goods), toSameGoodsKey(unit), price.currency].join('/');
  return [...groupBy(listPrices(observed), toGoodsKey).values()].flatMap(findHighBaselines);
};

/** Finds baselines that were corrected when an offer was known already. */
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
