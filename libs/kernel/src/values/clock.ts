import { FormatRegistry, Type } from '@sinclair/typebox';

/** UTC in ISO 8601 with milliseconds and `Z`. Instants in this form sort correctly as text. */
export type Instant = string & { readonly __brand: 'Instant' };

/** A `controlled` clock is set by a demonstration or a test. Events record it, and a production log refuses them. */
export type ClockKind = 'wall' | 'controlled';

export interface Clock {
  readonly kind: ClockKind;
  now(): Instant;
}

/** Matches "2025-03-01", or a date with a time and a zone: "2025-03-01T08:30+03:00". The first group is the date. */
const datePattern = /^(\d{4}-\d\d-\d\d)(T\d\d:\d\d(:\d\d(\.\d{1,9})?)?(Z|[+-]\d\d:\d\d))?$/;

/** Matches "2025-03-01T08:30:00.000Z". */
const instantPattern = /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{3}Z$/;

const firstInstant = Date.parse('0000-01-01T00:00:00.000Z');
const lastInstant = Date.parse('9999-12-31T23:59:59.999Z');

/** A time lies before the year 0000 or after the year 9999. */
class OutsideCalendar extends RangeError {
  override name = 'OutsideCalendar';
}

/**
 * Reads a date (as its first moment in UTC), or a date and time with its zone. Years go from 0000 to 9999, so that
 * instants sort as text.
 * @throws RangeError when `value` is no point in time
 */
export function instant(value: string | number | Date): Instant {
  const isReadable = typeof value !== 'string' || isCalendarDay(datePattern.exec(value)?.[1]);
  const time = isReadable ? new Date(value).getTime() : NaN;
  if (time >= firstInstant && time <= lastInstant) return new Date(time).toISOString() as Instant;
  const message = `"${String(value).slice(0, 80)}" is not a point in time, such as 2025-03-01T08:30:00Z.`;
  throw Number.isNaN(time) ? new RangeError(message) : new OutsideCalendar(message);
}

/**
 * Whether the text is an instant in the form that this system writes, exists in the calendar, and has a plausible year.
 */
export function isInstant(text: string): text is Instant {
  const hasPlausibleYear = text >= '1900' && text < '2201';
  return hasPlausibleYear && instantPattern.test(text) && isCalendarDay(text);
}

// A pattern checks digits only: it would accept the 45th day of a 13th month.
FormatRegistry.Set('instant', isInstant);

/** A field that holds a point in time, in inputs and events. */
export const instantSchema = Type.Unsafe<Instant>(
  Type.String({ format: 'instant', must: 'be a time in the years 1900 to 2200, such as 2025-03-01T08:30:00.000Z' }),
);

/** Whether a date, or a time in UTC, is on the day that it names. JavaScript would read 30 February as 2 March. */
const isCalendarDay = (text = ''): boolean => new Date(text).getUTCDate() === Number(text.slice(8, 10));

export const later = (from: Instant, milliseconds: number): Instant => instant(Date.parse(from) + milliseconds);

/** The time from `from` to `until`. It is negative if `until` is earlier. */
export const millisecondsBetween = (from: string, until: string): number => Date.parse(until) - Date.parse(from);

/** Returns this many days in milliseconds. */
export const days = (count: number): number => count * 86_400_000;

/** The days from a due date to a later time. A day that has begun counts. */
export const countDaysLate = (dueAt: string, at: string): number =>
  Math.max(0, Math.ceil(millisecondsBetween(dueAt, at) / days(1)));

/** Returns the time this many days later. Each day has 24 hours, whatever the clocks of a time zone do. */
export const daysAfter = (from: Instant, count: number): Instant => later(from, days(count));

export const daysBefore = (from: Instant, count: number): Instant => daysAfter(from, -count);

export const earliest = (a: Instant, b: Instant): Instant => (a < b ? a : b);

export const latest = (a: Instant, b: Instant): Instant => (a > b ? a : b);

/** Caches the time as text. A request reads the clock many times within a millisecond, and formatting is slow. */
let lastReading = { time: NaN, text: '' as Instant };

function readWallClock(): Instant {
  const time = Date.now();
  if (time !== lastReading.time) lastReading = { time, text: instant(time) };
  return lastReading.text;
}

export const wallClock: Clock = { kind: 'wall', now: readWallClock };
