// The formula of reliability. It counts months, since nobody can multiply them as they can bills and purchases.
import { sortBy, sum } from 'es-toolkit';
import { days, type Instant } from '@jointly/kernel';
import { hasWeight, observedParts, type Obligation } from './obligations';
import { isMissedPayment, withoutUnearned } from './unearned';

/** What came due in one month, in minor units. The letters are those of docs/reference/indicators.md. */
export interface Month {
  /** Counted from the year 0; see `monthNumber`. */
  readonly month: number;
  /** V: all that was observed. */
  readonly value: number;
  /** K: each part times its outcome. */
  readonly kept: number;
  /** B: the payments that were missed. */
  readonly missed: number;
  /** The part of B that nobody has paid. */
  readonly unpaid: number;
}

/** How much kept and broken obligations weigh: r and s. */
export interface Evidence {
  readonly kept: number;
  readonly broken: number;
}

/** What is assumed of an enterprise before anything is known: 0.85, with the weight of two months. */
export const prior: Evidence = { kept: 1.7, broken: 0.3 };

/** The usual amount follows from so many earlier months. */
export const monthsLookedBack = 24;

/** A missed payment weighs as much as so many usual months, at most. */
const heaviestMiss = 12;

/** The month of a moment, in UTC. */
export const monthNumber = (at: Instant): number => Number(at.slice(0, 4)) * 12 + Number(at.slice(5, 7)) - 1;

/** In milliseconds since 1970. */
export const startOfMonth = (month: number): number => Date.UTC(Math.floor(month / 12), month % 12);

/** The second-largest withstands many tiny amounts and one huge one. Undefined for fewer than two. */
export function secondLargest(amounts: readonly number[]): number | undefined {
  let largest = -Infinity;
  let second = -Infinity;
  for (const amount of amounts) {
    second = Math.max(second, Math.min(largest, amount));
    largest = Math.max(largest, amount);
  }
  return amounts.length < 2 ? undefined : second;
}

function partsOf(obligation: Obligation, asOf: Instant): Month[] {
  return observedParts(obligation, asOf).map((part) => {
    const value = obligation.value!.minor * Number(part.share);
    const missed = isMissedPayment(obligation, part) ? value : 0;
    const kept = value * Number(part.outcome);
    return { month: monthNumber(obligation.dueAt), value, kept, missed, unpaid: part.unpaid ? missed : 0 };
  });
}

function addParts(part: Month, total: Month | undefined): Month {
  if (!total) return part;
  const { month, value, kept, missed, unpaid } = total;
  return {
    month,
    value: value + part.value,
    kept: kept + part.kept,
    missed: missed + part.missed,
    unpaid: unpaid + part.unpaid,
  };
}

/** What the formula works with. */
export interface Observed {
  /** The months up to now in which something was observed, the earliest first. */
  readonly months: readonly Month[];
  /** The number of obligations that were observed. */
  readonly n: number;
}

export function observe(obligations: readonly Obligation[], asOf: Instant): Observed {
  const partsOfEach = withoutUnearned(obligations, asOf)
    .filter(hasWeight)
    .map((obligation) => partsOf(obligation, asOf));
  const lastMonth = monthNumber(asOf);
  const byMonth = new Map<number, Month>();
  for (const parts of partsOfEach)
    for (const part of parts)
      if (part.value > 0 && part.month <= lastMonth) byMonth.set(part.month, addParts(part, byMonth.get(part.month)));
  return { months: sortBy([...byMonth.values()], ['month']), n: partsOfEach.filter(({ length }) => length > 0).length };
}

/** R: what the enterprise usually owed before this month. Undefined if it owed nothing for two years. */
export function usualAmount(earlier: readonly Month[], month: number): number | undefined {
  const values = earlier.filter((one) => one.month >= month - monthsLookedBack).map(({ value }) => value);
  return secondLargest(values) ?? values[0];
}

/**
 * Weighs what was kept and broken in each month against the enterprise's usual amount, and by the month's age.
 * @param now in milliseconds since 1970
 */
export function evidenceOf(months: readonly Month[], now: number, halfLifeDays: number): Evidence {
  let unpaidSoFar = 0;
  const weighed = months.map(({ month, value, kept, missed, unpaid }, index) => {
    const usual = usualAmount(months.slice(Math.max(0, index - monthsLookedBack), index), month) ?? value;
    const arrears = unpaidSoFar;
    unpaidSoFar += unpaid;
    const decay = 2 ** (-(now - startOfMonth(month)) / days(halfLifeDays));
    const counted = Math.min(missed, heaviestMiss * usual);
    // What is missed beyond the limit does not dilute what was late. Otherwise missing more would raise the figure.
    const late = Math.max(0, value - kept - missed) / Math.max(value - missed + counted, usual);
    return {
      kept: (decay * kept) / Math.max(value, usual, arrears),
      // A missed payment does not fade with age while some of it is unpaid.
      broken: decay * late + ((unpaid > 0 ? 1 : decay) * counted) / usual,
    };
  });
  return { kept: sum(weighed.map(({ kept }) => kept)), broken: sum(weighed.map(({ broken }) => broken)) };
}

/** E: the share of its obligations that the enterprise is expected to meet on time. */
export const expectationOf = ({ kept, broken }: Evidence): number =>
  (kept + prior.kept) / (kept + broken + prior.kept + prior.broken);
