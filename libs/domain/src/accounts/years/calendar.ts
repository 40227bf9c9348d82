// Where financial years begin and end. A year includes its start and not its end.
import { Temporal } from 'temporal-polyfill';
import { instant, later, type Instant } from '@jointly/kernel';
import { localTime } from '../../parts/time-zone';

export interface FinancialYear {
  readonly startsAt: Instant;
  readonly endsAt: Instant;
}

/** What the years of a book follow from. */
export interface YearRule {
  readonly timeZone: string;
  readonly rules: { readonly financialYearStartMonth?: number };
}

/** The twelve months around a moment, by the rule alone. */
function twelveMonthsAround(at: Instant, { timeZone, rules }: YearRule): FinancialYear {
  const { financialYearStartMonth: month = 1 } = rules;
  const local = localTime(at, timeZone);
  const startOfYear = (year: number): Instant =>
    instant(Temporal.PlainDate.from({ year, month, day: 1 }).toZonedDateTime(timeZone).epochMilliseconds);
  const year = local.month < month ? local.year - 1 : local.year;
  return { startsAt: startOfYear(year), endsAt: startOfYear(year + 1) };
}

/**
 * The financial year of a moment. Closed years keep their dates, so a change of the rule makes the year beside them
 * shorter.
 * @param closed the closed years, the earliest first
 */
export function findFinancialYear(at: Instant, rule: YearRule, closed: readonly FinancialYear[]): FinancialYear {
  const { startsAt, endsAt } =
    closed.find((year) => year.startsAt <= at && at < year.endsAt) ?? twelveMonthsAround(at, rule);
  const closedFrom = closed[0]?.startsAt;
  const closedUntil = closed.at(-1)?.endsAt;
  if (closedUntil && startsAt < closedUntil && closedUntil <= at) return { startsAt: closedUntil, endsAt };
  if (closedFrom && at < closedFrom && closedFrom < endsAt) return { startsAt, endsAt: closedFrom };
  return { startsAt, endsAt };
}

/** The last moment before a year's start or end. */
export const momentBefore = (at: Instant): Instant => later(at, -1);
