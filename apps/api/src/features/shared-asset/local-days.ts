// Days and weeks in a time zone.
import { Temporal } from 'temporal-polyfill';
import { weekText } from '@jointly/domain';
import { instant, type Instant } from '@jointly/kernel';

/** A day from midnight to midnight. It has 23 or 25 hours when the clock changes. */
export interface LocalDay {
  /** ISO 8601. */
  readonly date: string;
  readonly start: Instant;
  readonly end: Instant;
}

/** Undefined if the date does not exist or is outside the years of the calendar. */
export function localDay(date: string, timeZone: string): LocalDay | undefined {
  const parsed = parseDate(date);
  return parsed && toLocalDay(parsed, timeZone);
}

interface LocalWeek {
  /** ISO 8601: 2026-W48. */
  readonly week: string;
  /** Monday to Sunday. */
  readonly days: readonly LocalDay[];
}

/** The week of ISO 8601 that contains the date; undefined if the date does not exist. */
export function localWeek(date: string, timeZone: string): LocalWeek | undefined {
  const parsed = parseDate(date);
  if (!parsed) return undefined;
  const monday = parsed.subtract({ days: parsed.dayOfWeek - 1 });
  return {
    week: weekText(monday),
    days: [0, 1, 2, 3, 4, 5, 6].map((days) => toLocalDay(monday.add({ days }), timeZone)),
  };
}

/** Outside these years, a week could contain times that can't be written as an instant. */
export const firstYear = 1900;
export const lastYear = 9998;

function parseDate(text: string): Temporal.PlainDate | undefined {
  try {
    const date = Temporal.PlainDate.from(text);
    return date.year >= firstYear && date.year <= lastYear ? date : undefined;
  } catch {
    return undefined;
  }
}

const toLocalDay = (date: Temporal.PlainDate, timeZone: string): LocalDay => ({
  date: date.toString(),
  start: midnight(date, timeZone),
  end: midnight(date.add({ days: 1 }), timeZone),
});

/** If the clock skips midnight, this is the first moment of the day. */
const midnight = (date: Temporal.PlainDate, timeZone: string): Instant =>
  instant(date.toZonedDateTime(timeZone).epochMilliseconds);
