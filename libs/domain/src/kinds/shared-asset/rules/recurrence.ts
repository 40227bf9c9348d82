// The times of a series of bookings, such as every second Monday.
import type { Temporal } from 'temporal-polyfill';
import { later, millisecondsBetween, type Instant, type Refusal } from '@jointly/kernel';
import { localTime } from '../../../parts/time-zone';
import { instantOf } from './local-time';
import { refusal } from '../refusals';
import type { Recurrence, Slot } from '../events/schemas';

interface Series extends Recurrence, Slot {
  /** The latest possible start. */
  readonly lastAt: Instant;
}

const units = { DAY: 'days', WEEK: 'weeks', MONTH: 'months' } as const;

/**
 * The times of a series, the first included and the earliest first. Start and end keep their time of day in the time
 * zone when the clocks change. If a month is too short, the booking is on its last day.
 */
export function listOccurrences(series: Series, timeZone: string, maxSlots: number): readonly Slot[] | Refusal {
  const { start, end, every, interval = 1, lastAt } = series;
  const firstStart = localTime(start, timeZone);
  const firstEnd = localTime(end, timeZone);
  const length = firstStart.toPlainDateTime().until(firstEnd.toPlainDateTime());
  const slots: Slot[] = [];
  /** The distance from the first occurrence, such as `{ weeks: 4 }`. */
  const offsetFor = (index: number) => ({ [units[every]]: index * interval });
  let slotStart = start;
  while (slotStart <= lastAt) {
    const index = slots.length;
    if (index === maxSlots) return refusal('TOO_MANY_OCCURRENCES', { most: maxSlots });
    const endByLocalTime = index === 0 ? end : instantOf(occurrenceEnd(firstStart, offsetFor(index), length));
    // If the clocks skip this time, the end is not after the start. The usual length then gives the end.
    const slotEnd = endByLocalTime > slotStart ? endByLocalTime : later(slotStart, millisecondsBetween(start, end));
    slots.push({ start: slotStart, end: slotEnd });
    slotStart = instantOf(firstStart.add(offsetFor(index + 1)));
  }
  return slots;
}

const occurrenceEnd = (first: Temporal.ZonedDateTime, offset: Temporal.DurationLike, length: Temporal.Duration) =>
  first.toPlainDateTime().add(offset).add(length).toZonedDateTime(first.timeZoneId);
