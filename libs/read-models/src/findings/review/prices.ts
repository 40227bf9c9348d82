// The marks on purchases and price lists. They follow from comparing several of them.
import { groupBy } from '@jointly/kernel';
import { median } from 'es-toolkit';
import type { Observed, Step } from '../observed';
import { sameGoods } from '../rules/goods';
import { hoursBetween, listAwards } from '../rules/rule';
import { splitBySupplier } from '../rules/split';
import type { Entry, Rise } from './documents';
import type { Marked, ReviewMark } from './mark-documents';

const jump = { factor: 1.25, days: 183 };
const sole = { leastEarlier: 2, factor: 1.1, days: 730 };

/** The price and the price alone. One that is not known is zero. */
export type Prices = readonly number[];

/** Undefined if no price can be compared with an earlier one. */
export function findRise(pairs: readonly (readonly [before: Prices | undefined, after: Prices])[]): Rise | undefined {
  const factors = pairs.flatMap(([before, after]) =>
    after.flatMap((price, place) => (price && before?.[place] ? price / before[place] : [])),
  );
  return factors.length > 0 ? { most: Math.max(...factors), usual: median(factors) } : undefined;
}

/** When all prices rise, none is marked. Prices of the same goods or the same list are no measure for each other. */
const findJumps = (all: readonly (Step & { readonly rise: Rise; readonly source: unknown })[]): Step[] =>
  all.filter(({ at, source, rise }) => {
    const others = all.filter((one) => one.source !== source && Math.abs(hoursBetween(one.at, at)) <= 24 * jump.days);
    // Without others, the median is not a number.
    return rise.most > jump.factor * Math.max(1, median(others.map((one) => one.rise.usual)) || 1);
  });

export function markPurchases(observed: Observed, entries: readonly Entry[]): Marked[] {
  const awards = listAwards(observed).map((award) => ({
    ...award,
    source: `${sameGoods(award.goods)}/${sameGoods(award.unit)}`,
    prices: [award.unitPrice, Number(award.baselines.at(-1)?.price.amount ?? 0)],
  }));
  const compared = [...groupBy(awards, ({ source }) => source).values()].flatMap((series) =>
    series.map((award, index) => {
      const { at, supplierId, unitPrice, prices } = award;
      const earlier = series.slice(0, index).filter((one) => hoursBetween(one.at, at) <= 24 * sole.days);
      const winsAll = earlier.length >= sole.leastEarlier && earlier.every((one) => one.supplierId === supplierId);
      const isSole = winsAll && unitPrice > Math.max(sole.factor * earlier[0]!.unitPrice, earlier.at(-1)!.unitPrice);
      return { ...award, isSole, rise: findRise([[earlier.at(-1)?.prices, prices]])! };
    }),
  );
  const lists = entries.map((list) => ({ ...list, rise: list.rise!, source: list.partyId }));
  const withMark = (mark: ReviewMark, steps: readonly Step[]) => steps.map((step) => ({ ...step, mark }));
  return [
    ...withMark('PRICE_JUMP', findJumps([...compared, ...lists].filter(({ rise }) => rise))),
    ...withMark(
      'SPLIT',
      splitBySupplier(observed).flatMap(({ steps }) => steps),
    ),
    ...withMark(
      'SOLE_SUPPLIER',
      compared.filter(({ isSole }) => isSole),
    ),
  ];
}
