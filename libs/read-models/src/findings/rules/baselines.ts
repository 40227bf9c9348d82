import { daysBefore, groupBy, indexBy } from '@jointly/kernel';
import { compact, maxBy, uniqBy } from 'es-toolkit';
import type { Found, Observed, Priced, Purchase } from '../observed';
import { toSameGoodsKey } from './goods';
import { listRecordedPurchases } from './records';
import { byDate, dateOf, toPart, standingPurchases, type Rule } from './rule';

/**
 * A baseline is what members would pay alone, so an inflated one overstates the savings. It counts as high if it is
 * above this multiple of the usual price. Buying together is meant to cost less than the baseline, so prices paid have
 * the higher factor.
 */
const factors = { ABOVE_BASELINES: 1.5, ABOVE_PRICES_PAID: 2 } as const;
const comparedDays = 365;
const mostCompared = 5;

const unitAmount = ({ price }: Priced): number => Number(price.amount);

type Price = Priced & Pick<Purchase, 'id' | 'title' | 'goods' | 'unit'> & { readonly isPaid: boolean };

/** The baselines of all purchases and the prices that were paid, each with its purchase. */
const listPrices = (observed: Observed): Price[] =>
  standingPurchases(observed).flatMap((purchase) =>
    compact([...purchase.baselines, purchase.paid]).map((priced) => ({
      ...purchase,
      ...priced,
      isPaid: priced === purchase.paid,
    })),
  );

const listRecordedPrices = (observed: Observed): Price[] =>
  listRecordedPurchases(observed).flatMap(({ priceAlone, pricePaid, ...record }) =>
    compact([
      priceAlone && { ...record, price: priceAlone, isPaid: false },
      pricePaid && { ...record, price: pricePaid, isPaid: true },
    ]),
  );

/** Finds the highest of the last five prices. It skips the baseline's own purchase, and prices over a year older. */
function findHighestBefore(baseline: Price, earlier: readonly Price[]): Price | undefined {
  const since = daysBefore(dateOf(baseline), comparedDays);
  const comparablePrices = earlier
    .slice(-mostCompared)
    .filter((price) => dateOf(price) >= since && price.id !== baseline.id);
  return maxBy(comparablePrices, unitAmount);
}

const chooseVariant = ({ isPaid }: Price) => (isPaid ? 'ABOVE_PRICES_PAID' : 'ABOVE_BASELINES');

const isFarAbove = (baseline: Price, usualPrice: Price): boolean =>
  unitAmount(baseline) > factors[chooseVariant(usualPrice)] * unitAmount(usualPrice);

/** Finds the high baselines among the prices of the same goods. A high baseline is no yardstick for later ones. */
function findHighBaselines(prices: readonly Price[]): Found[] {
  const paidByPurchase = indexBy(
    prices.filter(({ isPaid }) => isPaid),
    'id',
  );
  const paidEarlier: Price[] = [];
  const plausibleBaselines: Price[] = [];
  const findings: Found[] = [];
  for (const price of byDate(prices)) {
    if (price.isPaid) {
      paidEarlier.push(price);
      continue;
    }
    const candidates = [
      findHighestBefore(price, plausibleBaselines),
      findHighestBefore(price, paidEarlier),
      paidByPurchase.get(price.id),
    ];
    const usualPrice = compact(candidates).find((candidate) => isFarAbove(price, candidate));
    if (usualPrice) findings.push(describeHighBaseline(price, usualPrice));
    else plausibleBaselines.push(price);
  }
  return findings;
}

function describeHighBaseline(baseline: Price, usualPrice: Price): Found {
  const purchases = usualPrice.id === baseline.id ? [baseline] : [baseline, usualPrice];
  return {
    key: baseline.sequence,
    steps: uniqBy([usualPrice, baseline], ({ sequence }) => sequence),
    parts: purchases.map(toPart),
    variant: chooseVariant(usualPrice),
    subject: baseline.goods,
    price: baseline.price,
    usualPrice: usualPrice.price,
  };
}

export const highBaseline: Rule = (observed) => {
  const toGoodsKey = ({ goods, unit, price }: Price) =>
    [toSameGoodsKey(goods), toSameGoodsKey(unit), price.currency].join('/');
  const prices = [...listPrices(observed), ...listRecordedPrices(observed)];
  return [...groupBy(prices, toGoodsKey).values()].flatMap(findHighBaselines);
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
