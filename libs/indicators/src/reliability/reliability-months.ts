// The formula of reliability. It has three steps: `observe` adds up an enterprise's obligations by the month in which
// they came due, `weighEvidence` weighs these months, and `calculateExpectation` turns the weights into a figure from 0
// to 1. Months are the observations because an enterprise could split one bill into many, but can't make more months.
import { sortBy, sumBy } from 'es-toolkit';
import { days, type Instant } from '@jointly/kernel';
import { hasWeight, observedParts, type Obligation, type WeightedObligation } from './obligations';
import { isMissedPayment, withoutUnearned } from './unearned';

/** What came due in one month, in minor units. The letters are those of docs/reference/indicators.md. */
export interface Month {
  /** Counted from the year 0; see `monthNumber`. */
  readonly month: number;
  /** V: the value of all shares of obligations whose outcome is known. */
  readonly value: number;
  /** K: the sum of each share's value times its outcome, which runs from 0 (missed) to 1 (kept on time). */
  readonly kept: number;
  /** B: the payments that were missed. */
  readonly missed: number;
  /** The part of B that nobody has paid. */
  readonly unpaid: number;
}

/** How much kept and broken obligations weigh. The docs call these weights r and s. */
export interface Evidence {
  readonly kept: number;
  readonly broken: number;
}

/** What is assumed of an enterprise before anything is known: 0.85, with the weight of two months. */
export const prior: Evidence = { kept: 1.7, broken: 0.3 };

/** The number of earlier months from which an enterprise's usual monthly amount is taken. */
export const monthsLookedBack = 24;

/** The missed payments of one month weigh at most this many times the usual monthly amount. */
const heaviestMiss = 12;

/** Numbers the month of a moment in UTC, from January of the year 0: March 2026 is 2026 × 12 + 2. */
export function monthNumber(at: Instant): number {
  const year = Number(at.slice(0, 4));
  const monthOfYear = Number(at.slice(5, 7));
  return year * 12 + monthOfYear - 1;
}

/** The first moment of a numbered month, in milliseconds since 1970. */
export const startOfMonth = (month: number): number => Date.UTC(Math.floor(month / 12), month % 12);

/**
 * Returns the second-largest amount, or undefined for fewer than two. Unlike a mean, it is moved neither by many tiny
 * amounts nor by a single huge one.
 */
export function secondLargest(amounts: readonly number[]): number | undefined {
  let largest = -Infinity;
  let second = -Infinity;
  for (const amount of amounts) {
    second = Math.max(second, Math.min(largest, amount));
    largest = Math.max(largest, amount);
  }
  return amounts.length < 2 ? undefined : second;
}

/** Returns what each observed share of an obligation adds to the month of its due date. */
export function measureParts(obligation: WeightedObligation, asOf: Instant): Month[] {
  return observedParts(obligation, asOf).map((part) => {
    const value = obligation.value.minor * Number(part.share);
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

/** Adds up the obligations by the month of their due dates. Months after that of `asOf` are left out. */
export function observe(obligations: readonly Obligation[], asOf: Instant): Observed {
  // `withoutUnearned` removes the credit for some kept obligations, such as for a booking whose bill is overdue.
  const partsByObligation = withoutUnearned(obligations, asOf)
    .filter(hasWeight)
    .map((obligation) => measureParts(obligation, asOf));
  const lastMonth = monthNumber(asOf);
  const byMonth = new Map<number, Month>();
  for (const parts of partsByObligation) {
    for (const part of parts) {
      const isCounted = part.value > 0 && part.month <= lastMonth;
      if (isCounted) byMonth.set(part.month, addParts(part, byMonth.get(part.month)));
    }
  }
  const observedCount = partsByObligation.filter((parts) => parts.length > 0).length;
  return { months: sortBy([...byMonth.values()], ['month']), n: observedCount };
}

/**
 * Returns R, the amount that the enterprise usually owed in a month: the second-largest value of the two years before
 * `month`, or the only value. It is undefined if the enterprise owed nothing in that time.
 */
export function usualAmount(earlierMonths: readonly Month[], month: number): number | undefined {
  const values = earlierMonths
    .filter((earlierMonth) => earlierMonth.month >= month - monthsLookedBack)
    .map(({ value }) => value);
  return secondLargest(values) ?? values[0];
}

/** What one month adds to the two sums: `kept` to r, and `late` and `missed` to s. */
export interface MonthWeights {
  readonly kept: number;
  readonly late: number;
  readonly missed: number;
}

/**
 * Weighs what was kept and broken in each month against the enterprise's usual amount, and by the month's age.
 * @param now in milliseconds since 1970
 */
export function weighMonths(months: readonly Month[], now: number, halfLifeDays: number): MonthWeights[] {
  const weights: MonthWeights[] = [];
  let arrears = 0;
  for (const [index, currentMonth] of months.entries()) {
    const earlierMonths = months.slice(Math.max(0, index - monthsLookedBack), index);
    const usual = usualAmount(earlierMonths, currentMonth.month) ?? currentMonth.value;
    const ageMs = now - startOfMonth(currentMonth.month);
    const decay = 2 ** (-ageMs / days(halfLifeDays));
    weights.push(weighMonth(currentMonth, { usual, arrears, decay }));
    arrears += currentMonth.unpaid;
  }
  return weights;
}

/** Adds up the weights of all months. */
export function weighEvidence(months: readonly Month[], now: number, halfLifeDays: number): Evidence {
  const weights = weighMonths(months, now, halfLifeDays);
  return { kept: sumBy(weights, ({ kept }) => kept), broken: sumBy(weights, ({ late, missed }) => late + missed) };
}

/** The value that was lost without being a missed payment, mostly by lateness. */
export const calculateLateValue = ({ value, kept, missed }: Month): number => Math.max(0, value - kept - missed);

/** What a month is weighed against. */
interface MonthContext {
  /** The enterprise's usual amount before the month, in minor units. */
  readonly usual: number;
  /** What is still unpaid of all earlier months, in minor units. */
  readonly arrears: number;
  /** The factor for the month's age: 1 for a month that begins now, and 0.5 after one half-life. */
  readonly decay: number;
}

/**
 * Weighs one month. Take a usual amount of 1,000, no arrears and no decay. Keeping all of 1,000 or more then adds 1 to
 * `kept`, and keeping all of 100 adds only 0.1. Missing a payment of 3,000 adds 3 to `missed`.
 */
function weighMonth(month: Month, { usual, arrears, decay }: MonthContext): MonthWeights {
  const { value, kept, missed, unpaid } = month;
  const cappedMiss = Math.min(missed, heaviestMiss * usual);
  // The divisor counts missed payments only up to the cap. Otherwise missing more would shrink the late share, and so
  // raise the figure.
  const valueWithCappedMiss = value - missed + cappedMiss;
  const lateShare = calculateLateValue(month) / Math.max(valueWithCappedMiss, usual);
  const lateWeight = decay * lateShare;

  // A missed payment does not fade with age while some of it is unpaid.
  const decayOfMiss = unpaid > 0 ? 1 : decay;
  const missedWeight = (decayOfMiss * cappedMiss) / usual;

  // Arrears enlarge the divisor, so small payments earn little while a large debt is unpaid.
  const keptWeight = (decay * kept) / Math.max(value, usual, arrears);
  return { kept: keptWeight, late: lateWeight, missed: missedWeight };
}

/**
 * E: the share of its obligations that the enterprise is expected to meet on time. With weights of 8 kept and 0 broken,
 * it is (8 + 1.7) / (8 + 0 + 1.7 + 0.3) = 0.97.
 */
export const calculateExpectation = ({ kept, broken }: Evidence): number =>
  (kept + prior.kept) / (kept + broken + prior.kept + prior.broken);
