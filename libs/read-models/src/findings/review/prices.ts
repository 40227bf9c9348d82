// The marks on purchases and price lists. They follow from comparing several of them.
import { groupBy, ifSet, type Currency } from '@jointly/kernel';
import { median } from 'es-toolkit';
import type { Observed, Step } from '../observed';
import { toSameGoodsKey } from '../rules/goods';
import { hoursBetween, listAwards } from '../rules/rule';
import { splitBySupplier } from '../rules/split';
import type { Entry } from './documents';
import type { Marked } from './mark-documents';
import { calculateRiseFactor, findRise, type PriceChange, type Rise } from './rises';

/** A price jumps if it rises by a quarter more than other prices did within half a year. */
const jump = { factor: 1.25, days: 183 };
/** A sole supplier won this purchase and all earlier ones of two years, at least two, and its price rose by a tenth. */
const sole = { leastEarlier: 2, factor: 1.1, days: 730 };

/** The cap keeps it within the API's integers, even with a mistyped price. */
const toPercent = (factor: number): number => Math.min(1e9, Math.round(100 * (factor - 1)));

const describeRise = (change: PriceChange, currency: Currency) => ({
  subject: change.name,
  priceBefore: { amount: `${change.before}`, currency },
  priceAfter: { amount: `${change.after}`, currency },
  percent: toPercent(calculateRiseFactor(change)),
  isPriceAlone: change.isPriceAlone,
});

type Risen = Step & { readonly rise: Rise; readonly source: unknown; readonly last?: Step | undefined };

/** Marks the prices that rose much more than others did. When all prices rise alike, none is marked. */
const markJumps = (rises: readonly Risen[]): Marked[] =>
  rises.flatMap((risen) => {
    const { sequence, rise, last } = risen;
    const usual = calculateUsualFactor(risen, rises);
    const highestUnmarkedFactor = jump.factor * Math.max(1, usual ?? 1);
    const compared = ifSet({ usualPercent: usual && toPercent(usual), earlier: last?.sequence, comparedAt: last?.at });
    return rise.steepest
      .filter((change) => calculateRiseFactor(change) > highestUnmarkedFactor)
      .map((change) => ({ sequence, mark: 'PRICE_JUMP', ...describeRise(change, rise.currency), ...compared }));
  });

/** Calculates by which factor other prices rose at about that time. Those of the same goods or list don't count. */
function calculateUsualFactor({ source, at }: Risen, rises: readonly Risen[]): number | undefined {
  const comparable = rises.filter(
    (candidate) => candidate.source !== source && Math.abs(hoursBetween(candidate.at, at)) <= 24 * jump.days,
  );
  // The median of an empty list is NaN.
  return median(comparable.map(({ rise }) => rise.usual)) || undefined;
}

/** Each award with those of the same goods in the two years before it. */
function compareAwards(observed: Observed) {
  const awards = listAwards(observed).map((award) => ({
    ...award,
    source: `${toSameGoodsKey(award.goods)}/${toSameGoodsKey(award.unit)}`,
    prices: [award.unitPrice, Number(award.baselines.at(-1)?.price.amount ?? 0)],
  }));
  return [...groupBy(awards, ({ source }) => source).values()].flatMap((series) =>
    series.map((award, index) => {
      const earlier = series.slice(0, index).filter(({ at }) => hoursBetween(at, award.at) <= 24 * sole.days);
      const last = earlier.at(-1);
      const rise = findRise([{ name: award.goods, before: last?.prices, after: award.prices }], award.value.currency);
      return { ...award, earlier, last, rise };
    }),
  );
}

function markSoleSupplier(award: ReturnType<typeof compareAwards>[number]): Marked | [] {
  const { sequence, supplierId, unitPrice, goods, value, earlier, last } = award;
  const [first] = earlier;
  const winsAll =
    earlier.length >= sole.leastEarlier && earlier.every((earlierAward) => earlierAward.supplierId === supplierId);
  if (!winsAll || !first?.unitPrice) return [];
  // The price has to be a tenth above the first one, and also above the previous one.
  const highestUnmarkedPrice = Math.max(sole.factor * first.unitPrice, last?.unitPrice ?? 0);
  if (unitPrice <= highestUnmarkedPrice) return [];
  const change = { name: goods, before: first.unitPrice, after: unitPrice, isPriceAlone: false };
  const compared = { count: earlier.length + 1, earlier: first.sequence, comparedAt: first.at };
  return { sequence, mark: 'SOLE_SUPPLIER', ...describeRise(change, value.currency), ...compared };
}

const markSplits = (observed: Observed): Marked[] =>
  splitBySupplier(observed).flatMap(({ steps, amount, limit }) => {
    const together = { count: new Set(steps.map(({ sequence }) => sequence)).size, ...ifSet({ amount, limit }) };
    return steps.map(({ sequence }) => ({ sequence, mark: 'SPLIT', ...together }));
  });

export function markPurchases(observed: Observed, entries: readonly Entry[]): Marked[] {
  const awards = compareAwards(observed);
  const lists = entries.map((list) => ({ ...list, source: list.partyId }));
  const risen = [...awards, ...lists].flatMap(({ rise, ...one }) => (rise ? { ...one, rise } : []));
  return [...markJumps(risen), ...markSplits(observed), ...awards.flatMap(markSoleSupplier)];
}
