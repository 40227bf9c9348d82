import { Temporal } from 'temporal-polyfill';
import { instant, type Instant, type Refusal } from '@jointly/kernel';
import { refusal } from '../framework/refusals';

/** The refusal for a time zone that is unknown or can't be used for dates. */
export function timeZoneRefusal(timeZone: string): Refusal | undefined {
  try {
    new Intl.DateTimeFormat('en', { timeZone });
    // `Intl` also knows short names such as EAT, with which no date can be calculated.
    startOfDate('2000-01-01', timeZone);
    return undefined;
  } catch (error) {
    if (error instanceof RangeError) return refusal('UNKNOWN_TIME_ZONE');
    throw error;
  }
}

/** The local date and time in a time zone. */
export const localTime = (at: Instant, timeZone: string): Temporal.ZonedDateTime =>
  Temporal.Instant.from(at).toZonedDateTimeISO(timeZone);

/** The first moment of the local day. Pages and the API send it for a date without a time. */
export const startOfDay = (at: Instant, timeZone: string): Instant =>
  instant(localTime(at, timeZone).startOfDay().epochMilliseconds);

/** The same time of day so many calendar days or months later, also if the clocks change in between. */
export const calendarLater = (
  at: Instant,
  time: { readonly days: number } | { readonly months: number },
  timeZone: string,
): Instant => instant(localTime(at, timeZone).add(time).epochMilliseconds);

/** The first moment of a date such as "2026-05-01", or of a later day. It is after midnight if the clocks skip that. */
export const startOfDate = (date: string, timeZone: string, daysLater = 0): Instant =>
  instant(Temporal.PlainDate.from(date).add({ days: daysLater }).toZonedDateTime(timeZone).epochMilliseconds);
