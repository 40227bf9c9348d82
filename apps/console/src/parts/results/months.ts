import { Temporal } from 'temporal-polyfill';
import type { Visit } from '../../visit';

/** From `start` until before `end`. */
export interface Period {
  readonly start: string;
  readonly end: string;
}

export const getStartOfDay = ({ format }: Visit, at: string) =>
  Temporal.Instant.from(at).toZonedDateTimeISO(format.timeZone).startOfDay();
const toTimestamp = (at: Temporal.ZonedDateTime): string => new Date(at.epochMilliseconds).toISOString();

/** This month and the eleven before it, up to the end of today. */
export function lastTwelveMonths(visit: Visit): Period {
  const today = getStartOfDay(visit, visit.format.now);
  return {
    start: toTimestamp(today.with({ day: 1 }).subtract({ months: 11 })),
    end: toTimestamp(today.add({ days: 1 })),
  };
}

/**
 * Returns the period of the same length just before this one. If a period begins on the first of a month and lasts four
 * weeks or more, its length is rounded up to whole months. So 1 March to 15 April gives January and February.
 */
export function periodBefore(visit: Visit, { start, end }: Period): Period {
  const firstDay = getStartOfDay(visit, start);
  const measureLength = (unit: 'days' | 'months') =>
    firstDay.until(getStartOfDay(visit, end), { largestUnit: unit, smallestUnit: unit, roundingMode: 'ceil' });
  const isByMonth = firstDay.day === 1 && measureLength('days').days >= 28;
  return { start: toTimestamp(firstDay.subtract(measureLength(isByMonth ? 'months' : 'days'))), end: start };
}

/** Results begin on the day of the founding or, if a recorded action or a use is older, with its year. */
export function findStartOfResults(
  visit: Visit,
  association: Readonly<Record<'foundedAt' | 'resultsStartAt', string>>,
) {
  const foundingDay = getStartOfDay(visit, association.foundedAt);
  const firstDay = getStartOfDay(visit, association.resultsStartAt);
  return toTimestamp(firstDay.equals(foundingDay) ? foundingDay : firstDay.with({ month: 1, day: 1 }).startOfDay());
}
