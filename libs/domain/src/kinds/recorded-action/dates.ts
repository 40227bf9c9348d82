// The days of a record, and which ones are allowed.
import { daysBefore, type Instant, type Refusal } from '@jointly/kernel';
import { findFirstRefusal } from '../../framework/first-refusal';
import { calendarLater, localTime, startOfDay } from '../../parts/time-zone';
import { refusal } from './refusals';
import type { RecordStatement } from './statement';

type Dated = Pick<RecordStatement, 'happenedAt' | 'comparedAt' | 'rows'>;

const oldestMonths = 5 * 12;

/** Moves each time to the start of its local day, since a record knows only days. */
export const withWholeDays = <Statement extends Dated>(statement: Statement, timeZone: string): Statement => ({
  ...statement,
  happenedAt: startOfDay(statement.happenedAt, timeZone),
  ...(statement.comparedAt && { comparedAt: startOfDay(statement.comparedAt, timeZone) }),
  rows: statement.rows.map((row) => (row.usedAt ? { ...row, usedAt: startOfDay(row.usedAt, timeZone) } : row)),
});

export function datesRefusal({ happenedAt, comparedAt, rows }: Dated, now: Instant, timeZone: string) {
  const futureRefusal = (at: Instant | undefined, field: string) =>
    at && at > now ? refusal('OCCURRED_IN_THE_FUTURE', { field }) : undefined;
  const monthOf = (at: Instant) => localTime(at, timeZone).toPlainDate().toPlainYearMonth().toString();
  const useRefusal = (usedAt: Instant, field: string) =>
    monthOf(usedAt) === monthOf(happenedAt) ? futureRefusal(usedAt, field) : refusal('USE_IN_OTHER_MONTH', { field });
  return (
    futureRefusal(happenedAt, 'happenedAt') ??
    futureRefusal(comparedAt, 'comparedAt') ??
    findFirstRefusal(rows, ({ usedAt }, index) => usedAt && useRefusal(usedAt, `rows.${index}.usedAt`))
  );
}

export function ageRefusal(happenedAt: Instant, now: Instant, timeZone: string): Refusal | undefined {
  // The calendar is slow, and an import asks thousands of times.
  const isSurelyRecent = happenedAt > daysBefore(now, oldestMonths * 30);
  if (isSurelyRecent) return undefined;
  const firstDay = startOfDay(calendarLater(now, { months: -oldestMonths }, timeZone), timeZone);
  return happenedAt < firstDay ? refusal('TOO_OLD_TO_RECORD') : undefined;
}
