// Marks purchases and price lists for the auditor's review, by comparing them with each other. There are three marks:
// a price that jumped, a sole supplier whose price rose, and purchases that were split to stay within a limit.
// Changes of price are factors. If other prices rose by 1.1, a price is marked when it rose by more than 1.1 × 1.25.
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
const priceJump = { factor: 1.25, days: 183 };
/**
 * A supplier is marked as the sole one if it won a purchase and all purchases of the same goods in the two years
 * before, and its price rose by a tenth. There must be at least two earlier purchases.
 */
const soleSupplier = { leastEarlier: 2, factor: 1.1, days: 730 };

/** Turns a factor of 1.3 into 30 percent. The cap keeps even a mistyped price within the API's integers. */
const toPercent = (factor: number): number => Math.min(1e9, Math.round(100 * (factor - 1)));

const describeRise = (change: PriceChange, currency: Currency) => ({
  subject: change.name,
  priceBefore: { amount: `${change.before}`, currency },
  priceAfter: { amount: `${change.after}`, currency },
  percent: toPercent(calculateRiseFactor(change)),
  isPriceAlone: change.isPriceAlone,
});

/**
 * An award or a price list whose prices can be compared with earlier ones. `source` identifies the award's goods or the
 * list's supplier. `last` is the previous award of the same goods.
 */
type PriceEvent = Step & { readonly rise: Rise; readonly source: unknown; readonly last?: Step | undefined };

/** Marks the prices that rose much more than others did. When all prices rise alike, none is marked. */
const markJumps = (rises: readonly PriceEvent[]): Marked[] =>
  rises.flatMap((priceEvent) => {
    const { sequence, rise, last } = priceEvent;
    const usualFactor = calculateUsualFactor(priceEvent, rises);
    const highestUnmarkedFactor = priceJump.factor * Math.max(1, usualFactor ?? 1);
    const comparison = ifSet({
      usualPercent: usualFactor && toPercent(usualFactor),
      earlier: last?.sequence,
      comparedAt: last?.at,
    });
    return rise.steepest
      .filter((change) => calculateRiseFactor(change) > highestUnmarkedFactor)
      .map((change) => ({ sequence, mark: 'PRICE_JUMP', ...describeRise(change, rise.currency), ...comparison }));
  });

/** Calculates by which factor other prices rose at about that time. Rises with the same `source` don't count. */
function calculateUsualFactor({ source, at }: PriceEvent, rises: readonly PriceEvent[]): number | undefined {
  const isNearInTime = (candidate: PriceEvent) => Math.abs(hoursBetween(candidate.at, at)) <= 24 * priceJump.days;
  const comparableRises = rises.filter((candidate) => candidate.source !== source && isNearInTime(candidate));
  const medianFactor = median(comparableRises.map(({ rise }) => rise.usual));
  // The median of an empty list is NaN.
  return medianFactor || undefined;
}

/** Returns each award with the awards of the same goods in the two years before, and its rise since the last one. */
function compareAwards(observed: Observed) {
  const awards = listAwards(observed).map((award) => {
    const goodsKey = `${toSameGoodsKey(award.goods)}/${toSameGoodsKey(award.unit)}`;
    // The latest baseline is the price that a member would pay alone. Zero stands for an unknown price.
    const priceAlone = Number(award.baselines.at(-1)?.price.amount ?? 0);
    return { ...award, source: goodsKey, prices: [award.unitPrice, priceAlone] };
  });
  const awardsByGoods = groupBy(awards, ({ source }) => source);
  return [...awardsByGoods.values()].flatMap((series) =>
    series.map((award, index) => {
      const isRecent = ({ at }: Step) => hoursBetween(at, award.at) <= 24 * soleSupplier.days;
      const earlier = series.slice(0, index).filter(isRecent);
      const last = earlier.at(-1);
      const rise = findRise([{ name: award.goods, before: last?.prices, after: award.prices }], award.value.currency);
      return { ...award, earlier, last, rise };
    }),
  );
}

/** Returns the mark for an award to a sole supplier whose price rose, or else an empty list. */
function markSoleSupplier(award: ReturnType<typeof compareAwards>[number]): Marked | [] {
  const { sequence, supplierId, unitPrice, goods, value, earlier, last } = award;
  const [firstAward] = earlier;
  const winsAll =
    earlier.length >= soleSupplier.leastEarlier &&
    earlier.every((earlierAward) => earlierAward.supplierId === supplierId);
  if (!winsAll || !firstAward?.unitPrice) return [];
  // The price has to be a tenth above the first one, and also above the previous one.
  const highestUnmarkedPrice = Math.max(soleSupplier.factor * firstAward.unitPrice, last?.unitPrice ?? 0);
  if (unitPrice <= highestUnmarkedPrice) return [];
  const change = { name: goods, before: firstAward.unitPrice, after: unitPrice, isPriceAlone: false };
  const comparison = { count: earlier.length + 1, earlier: firstAward.sequence, comparedAt: firstAward.at };
  return { sequence, mark: 'SOLE_SUPPLIER', ...describeRise(change, value.currency), ...comparison };
}

const markSplits = (observed: Observed): Marked[] =>
  splitBySupplier(observed).flatMap(({ steps, amount, limit }) => {
    const splitDetails = { count: new Set(steps.map(({ sequence }) => sequence)).size, ...ifSet({ amount, limit }) };
    return steps.map(({ sequence }) => ({ sequence, mark: 'SPLIT', ...splitDetails }));
  });

export function markPurchases(observed: Observed, entries: readonly Entry[]): Marked[] {
  const awards = compareAwards(observed);
  // Among the entries, only price lists have a `rise`. Their party is the supplier.
  const entriesWithSource = entries.map((entry) => ({ ...entry, source: entry.partyId }));
  const rises = [...awards, ...entriesWithSource].flatMap(({ rise, ...fields }) => (rise ? { ...fields, rise } : []));
  return [...markJumps(rises), ...markSplits(observed), ...awards.flatMap(markSoleSupplier)];
}
