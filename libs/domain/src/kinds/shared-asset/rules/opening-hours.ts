// When an asset is open, by its opening hours and its time zone.
import { Temporal } from 'temporal-polyfill';
import { sortBy } from 'es-toolkit';
import { earliest, groupBy, instant, later, latest, type Instant } from '@jointly/kernel';
import { localTime } from '../../../parts/time-zone';
import { instantOf, weekdayOf } from './local-time';
import type { Opening, Slot } from '../events/schemas';
import type { Asset } from '../state/asset';

type OpenAt = Pick<Asset, 'rules' | 'timeZone'>;

/** Whether the opening hours allow a booking of this time. */
export const fitsOpeningHours = (asset: OpenAt, slot: Slot): boolean =>
  asset.rules.canBeKeptOvernight ? isOpenAt(asset, slot.start) && isOpenAt(asset, slot.end) : isOpen(asset, slot);

/** Whether the asset can be fetched or returned at this moment. The times of opening and closing count as open. */
export const isOpenAt = (asset: OpenAt, at: Instant): boolean =>
  [...openings(asset, { start: later(at, -1), end: later(at, 1) })].length > 0;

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
  let openPeriod: Slot | undefined;
  for (const next of dailyOpenings(rules.openingHours, timeZone, within)) {
    if (openPeriod && next.start <= openPeriod.end)
      openPeriod = { start: openPeriod.start, end: latest(openPeriod.end, next.end) };
    else {
      if (openPeriod) yield openPeriod;
      openPeriod = next;
    }
  }
  if (openPeriod) yield openPeriod;
}

function* dailyOpenings(hours: readonly Opening[], timeZone: string, within: Slot): Generator<Slot> {
  const hoursByWeekday = groupBy(sortBy(hours, ['start']), ({ weekday }) => weekday);
  for (const { date, startsAt, isRegular } of localDays(within, timeZone))
    for (const opening of hoursByWeekday.get(weekdayOf(date)) ?? []) {
      const window = isRegular ? openingAfter(startsAt, opening) : openingOnDate(date, opening, timeZone);
      const clippedWindow = { start: latest(within.start, window.start), end: earliest(within.end, window.end) };
      if (clippedWindow.start < clippedWindow.end) yield clippedWindow;
    }
}

/** The days that a time touches. A regular day has 24 hours, so the clocks don't change on it. */
function* localDays({ start, end }: Slot, timeZone: string) {
  const findMidnight = (day: Temporal.PlainDate) => day.toZonedDateTime(timeZone).epochMilliseconds;
  const endMilliseconds = Date.parse(end);
  let date = localTime(start, timeZone).toPlainDate();
  let startsAt = findMidnight(date);
  while (startsAt <= endMilliseconds) {
    const next = date.add({ days: 1 });
    const endsAt = findMidnight(next);
    yield { date, startsAt, isRegular: endsAt - startsAt === millisecondsAt('24:00') };
    date = next;
    startsAt = endsAt;
  }
}

/** The milliseconds from midnight to a time of day, such as "18:30". */
const millisecondsAt = (time: string): number => (Number(time.slice(0, 2)) * 60 + Number(time.slice(3))) * 60_000;

/**
 * Returns the opening hours on a day without a change of clocks, counted from its midnight. That is much quicker than
 * asking the time zone, which matters when a statement needs the opening hours of a whole year.
 */
const openingAfter = (midnight: number, { start, end }: Opening): Slot => ({
  start: instant(midnight + millisecondsAt(start)),
  end: instant(midnight + millisecondsAt(end)),
});

/**
 * Returns the opening hours on a day on which the clocks change. A local time that the clocks skip is moved forward. If
 * a local time occurs twice, the asset opens at the first occurrence and closes at the second.
 */
function openingOnDate(date: Temporal.PlainDate, { start, end }: Opening, timeZone: string): Slot {
  const toDateTime = (time: string) => date.toPlainDateTime(Temporal.PlainTime.from(time));
  const closing =
    end === '24:00'
      ? date.add({ days: 1 }).toZonedDateTime(timeZone)
      : toDateTime(end).toZonedDateTime(timeZone, { disambiguation: 'later' });
  return { start: instantOf(toDateTime(start).toZonedDateTime(timeZone)), end: instantOf(closing) };
}
