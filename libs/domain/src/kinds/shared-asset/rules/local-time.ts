// Dates, weeks and quota periods in the time zone of an asset.
import { Temporal } from 'temporal-polyfill';
import { earliest, instant, orThrow, type Instant } from '@jointly/kernel';
import type { AccessRules, Slot } from '../events/schemas';
import type { Weekday } from '../events/enums';
import { minutesOf } from '../state/bookings';
import { localTime } from '../../../parts/time-zone';

export const instantOf = ({ epochMilliseconds }: { readonly epochMilliseconds: number }): Instant =>
  instant(epochMilliseconds);

const weekdays: readonly Weekday[] = ['MO', 'TU', 'WE', 'TH', 'FR', 'SA', 'SU'];

export const weekdayOf = (date: Temporal.PlainDate): Weekday =>
  orThrow(weekdays[date.dayOfWeek - 1], 'the day of the week');

/** The ISO 8601 week of a date: 2026-W48. */
export const weekText = ({ yearOfWeek, weekOfYear }: Temporal.PlainDate): string =>
  `${yearOfWeek}-W${String(weekOfYear).padStart(2, '0')}`;

/** The minutes of a booking that fall in one quota period: 2026-11-25, 2026-W48 or 2026-11. */
export type QuotaPart = { readonly period: string; readonly minutes: number };

/** The quota periods that a time falls in, each with its minutes; none without a quota. */
export function quotaParts({ start, end }: Slot, { quota }: Pick<AccessRules, 'quota'>, timeZone: string): QuotaPart[] {
  if (!quota) return [];
  const parts: QuotaPart[] = [];
  let from = start;
  while (from < end) {
    const date = localTime(from, timeZone).toPlainDate();
    const { name, next } = periods[quota.period](date);
    const until = earliest(end, instantOf(next.toZonedDateTime(timeZone)));
    parts.push({ period: name, minutes: minutesOf({ start: from, end: until }) });
    from = until;
  }
  return parts;
}

/** The name of the period that a date is in, and the first day of the next one. */
const periods = {
  DAY: (date: Temporal.PlainDate) => ({ name: date.toString(), next: date.add({ days: 1 }) }),
  WEEK: (date: Temporal.PlainDate) => ({ name: weekText(date), next: date.add({ days: 8 - date.dayOfWeek }) }),
  MONTH: (date: Temporal.PlainDate) => ({
    name: date.toPlainYearMonth().toString(),
    next: date.with({ day: 1 }).add({ months: 1 }),
  }),
};

/** The first moment after the day or the month that a time is in. */
export function periodEnd(period: 'DAY' | 'MONTH', at: Instant, timeZone: string): Instant {
  const date = localTime(at, timeZone).toPlainDate();
  const { next: firstDayOfNextPeriod } = periods[period](date);
  return instantOf(firstDayOfNextPeriod.toZonedDateTime(timeZone));
}

/** A time for messages: 2026-11-25 10:00–11:00, in the asset's time zone. */
export function slotText({ start, end }: Slot, timeZone: string): string {
  const from = localTime(start, timeZone);
  const until = localTime(end, timeZone);
  const sameDay = from.toPlainDate().equals(until.toPlainDate());
  return `${momentText(from)}–${sameDay ? clockText(until) : momentText(until)}`;
}

const clockText = (at: Temporal.ZonedDateTime): string => at.toPlainTime().toString({ smallestUnit: 'minute' });

const momentText = (at: Temporal.ZonedDateTime): string => `${at.toPlainDate().toString()} ${clockText(at)}`;
