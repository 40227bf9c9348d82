// The day, month and year of a moment in a time zone. The first characters of an instant are the day in UTC, which is
// another day for some hours in most places. The lint rule `no-utc-day` refuses cutting them out.
import { getOrAdd } from '../by-key';

const formats = new Map<string, Intl.DateTimeFormat>();

/** The postings of one billing or one list of payments mostly have the same date. */
let lastAnswer = { at: '', timeZone: '', day: '' };

/** The day of a moment, such as "2026-12-31". */
export function localDay(at: string, timeZone: string): string {
  // Each search for tasks asks for several days in UTC, and Intl is slow.
  const utcDay = timeZone === 'UTC' && /^(\d{4}-\d\d-\d\d)T.+Z$/.exec(at)?.[1];
  if (utcDay) return utcDay;
  if (lastAnswer.at === at && lastAnswer.timeZone === timeZone) return lastAnswer.day;
  // Swedish writes days as ISO 8601 does. The padding gives a year before 1000 its four digits.
  const format = getOrAdd(formats, timeZone, () => new Intl.DateTimeFormat('sv-SE', { timeZone }));
  lastAnswer = { at, timeZone, day: format.format(Date.parse(at)).padStart('YYYY-MM-DD'.length, '0') };
  return lastAnswer.day;
}

/** The last day of a deadline or a period. Forms store its end as the first moment after that day. */
export const lastLocalDay = (end: string, timeZone: string): string =>
  localDay(new Date(Date.parse(end) - 1).toISOString(), timeZone);

/** The month of a moment, such as "2026-12". */
export const localMonth = (at: string, timeZone: string): string => localDay(at, timeZone).slice(0, 'YYYY-MM'.length);

/** The year of a moment, such as "2026". */
export const localYear = (at: string, timeZone: string): string => localDay(at, timeZone).slice(0, 'YYYY'.length);
