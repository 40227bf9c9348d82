// Where financial years begin and end. A year includes its start and not its end.
import { Temporal } from 'temporal-polyfill';
import { daysAfter, instant, later, type Instant } from '@jointly/kernel';
import { localTime } from '../../parts/time-zone';

export interface FinancialYear {
  readonly startsAt: Instant;
  readonly endsAt: Instant;
}

/** The settings that say when a book's years begin: the time zone, and the first month (January by default). */
export interface YearRule {
  readonly timeZone: string;
  readonly rules: { readonly financialYearStartMonth?: number };
}

/** Returns the twelve-month year that contains a moment under the present rule, ignoring any closed years. */
function twelveMonthsAround(at: Instant, { timeZone, rules }: YearRule): FinancialYear {
  const { financialYearStartMonth: month = 1 } = rules;
  const local = localTime(at, timeZone);
  const startOfYear = (year: number): Instant =>
    instant(Temporal.PlainDate.from({ year, month, day: 1 }).toZonedDateTime(timeZone).epochMilliseconds);
  const year = local.month < month ? local.year - 1 : local.year;
  return { startsAt: startOfYear(year), endsAt: startOfYear(year + 1) };
}

/**
 * Finds the financial year that contains a moment. Closed years keep their dates when the rule changes, so the open
 * year next to them can be shorter than twelve months. If 2025 is closed and the first month changes to July, the next
 * financial year runs from January to June 2026.
 * @param closedYears the closed years, the earliest first
 */
export function findFinancialYear(at: Instant, rule: YearRule, closedYears: readonly FinancialYear[]): FinancialYear {
  const { startsAt, endsAt } =
    closedYears.find((year) => year.startsAt <= at && at < year.endsAt) ?? twelveMonthsAround(at, rule);
  const closedFrom = closedYears[0]?.startsAt;
  const closedUntil = closedYears.at(-1)?.endsAt;
  const overlapsLastClosedYear = closedUntil !== undefined && startsAt < closedUntil && closedUntil <= at;
  if (overlapsLastClosedYear) return { startsAt: closedUntil, endsAt };
  const overlapsFirstClosedYear = closedFrom !== undefined && at < closedFrom && closedFrom < endsAt;
  if (overlapsFirstClosedYear) return { startsAt, endsAt: closedFrom };
  return { startsAt, endsAt };
}

/** The last moment before a year's start or end. */
export const momentBefore = (at: Instant): Instant => later(at, -1);

/** Whether a period has all of a year. Less than a day may lack, since a permit may have the days of another time zone. */
export function coversYear(
  { start, end }: Partial<Record<'start' | 'end', Instant | null | undefined>>,
  { startsAt, endsAt }: FinancialYear,
): boolean {
  const coversStart = !start || start < daysAfter(startsAt, 1);
  const coversEnd = !end || endsAt < daysAfter(end, 1);
  return coversStart && coversEnd;
}
