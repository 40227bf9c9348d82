// When an asset is open, by its opening hours and its time zone.
import { Temporal } from 'temporal-polyfill';
import { sortBy } from 'es-toolkit';
import { earliest, groupBy, instant, latest } from '@jointly/kernel';
import { localTime } from '../../../parts/time-zone';
import { instantOf, weekdayOf } from './local-time';
import type { Opening, Slot } from '../events/schemas';
import type { Asset } from '../state/asset';

type OpenAt = Pick<Asset, 'rules' | 'timeZone'>;

/** Whether the asset is open during the whole time. */
export function isOpen(asset: OpenAt, slot: Slot): boolean {
  const [window, ...laterWindows] = openings(asset, slot);
  return window?.start === slot.start && window.end === slot.end && laterWindows.length === 0;
}

/**
 * The times when the asset is open, the earliest first. Times that adjoin, such as at midnight, are combined. An asset
 * without opening hours is always open.
 */
export function* openings({ rules, timeZone }: OpenAt, within: Slot): Generator<Slot> {
  if (rules.openingHours.length === 0) {
    yield within;
    return;
  }
  let open: Slot | undefined;
  for (const next of dailyOpenings(rules.openingHours, timeZone, within)) {
    if (open && next.start <= open.end) open = { start: open.start, end: latest(open.end, next.end) };
    else {
      if (open) yield open;
      open = next;
    }
  }
  if (open) yield open;
}

function* dailyOpenings(hours: readonly Opening[], timeZone: string, within: Slot): Generator<Slot> {
  const hoursByWeekday = groupBy(sortBy(hours, ['start']), ({ weekday }) => weekday);
  for (const { date, startsAt, isRegular } of localDays(within, timeZone))
    for (const opening of hoursByWeekday.get(weekdayOf(date)) ?? []) {
      const window = isRegular ? openingAfter(startsAt, opening) : openingOnDate(date, opening, timeZone);
      const inside = { start: latest(within.start, window.start), end: earliest(within.end, window.end) };
      if (inside.start < inside.end) yield inside;
    }
}

/** The days that a time touches. A regular day has 24 hours, so the clocks don't change on it. */
function* localDays({ start, end }: Slot, timeZone: string) {
  const findMidnight = (day: Temporal.PlainDate) => day.toZonedDateTime(timeZone).epochMilliseconds;
  const last = Date.parse(end);
  let date = localTime(start, timeZone).toPlainDate();
  let startsAt = findMidnight(date);
  while (startsAt <= last) {
    const next = date.add({ days: 1 });
    const endsAt = findMidnight(next);
    yield { date, startsAt, isRegular: endsAt - startsAt === millisecondsAt('24:00') };
    date = next;
    startsAt = endsAt;
  }
}

/** The milliseconds from midnight to a time of day, such as "18:30". */
const millisecondsAt = (time: string): number => (Number(time.slice(0, 2)) * 60 + Number(time.slice(3))) * 60_000;

/** Counting from midnight is much quicker than asking the time zone, and a statement has the openings of a year. */
const openingAfter = (midnight: number, { start, end }: Opening): Slot => ({
  start: instant(midnight + millisecondsAt(start)),
  end: instant(midnight + millisecondsAt(end)),
});

/**
 * A local time that does not exist when clocks go forward becomes the next existing one. If a local time exists twice
 * when clocks go back, opening is at the first and closing at the second.
 */
function openingOnDate(date: Temporal.PlainDate, { start, end }: Opening, timeZone: string): Slot {
  const toDateTime = (time: string) => date.toPlainDateTime(Temporal.PlainTime.from(time));
  const closing =
    end === '24:00'
      ? date.add({ days: 1 }).toZonedDateTime(timeZone)
      : toDateTime(end).toZonedDateTime(timeZone, { disambiguation: 'later' });
  return { start: instantOf(toDateTime(start).toZonedDateTime(timeZone)), end: instantOf(closing) };
}
