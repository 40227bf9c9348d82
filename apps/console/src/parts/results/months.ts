import { Temporal } from 'temporal-polyfill';
import type { Visit } from '../../visit';

/** From `start` until before `end`. */
export interface Period {
  readonly start: string;
  readonly end: string;
}

export const getStartOfDay = ({ format }: Visit, at: string) =>
  Temporal.Instant.from(at).toZonedDateTimeISO(format.timeZone).startOfDay();
const moment = (at: Temporal.ZonedDateTime): string => new Date(at.epochMilliseconds).toISOString();

/** This month and the eleven before it, up to the end of today. */
export function lastTwelveMonths(visit: Visit): Period {
  const today = getStartOfDay(visit, visit.format.now);
  return { start: moment(today.with({ day: 1 }).subtract({ months: 11 })), end: moment(today.add({ days: 1 })) };
}

/** As many days just before a period. If it begins with a month and lasts four weeks or more, as many whole months. */
export function periodBefore(visit: Visit, { start, end }: Period): Period {
  const firstDay = getStartOfDay(visit, start);
  const length = (unit: 'days' | 'months') =>
    firstDay.until(getStartOfDay(visit, end), { largestUnit: unit, smallestUnit: unit, roundingMode: 'ceil' });
  const isByMonth = firstDay.day === 1 && length('days').days >= 28;
  return { start: moment(firstDay.subtract(length(isByMonth ? 'months' : 'days'))), end: start };
}
