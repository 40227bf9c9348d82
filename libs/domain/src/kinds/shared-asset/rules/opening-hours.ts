// When an asset is open, by its opening hours and its time zone.
import { Temporal } from 'temporal-polyfill';
import { sortBy } from 'es-toolkit';
import { earliest, latest } from '@jointly/kernel';
import { localTime } from '../../../parts/time-zone';
import { instantOf, weekdayOf } from './local-time';
import type { Opening, Slot } from '../events/schemas';
import type { Asset } from '../state/asset';

type OpenAt = Pick<Asset, 'rules' | 'timeZone'>;

/** Whether the asset is open during the whole time. */
export function isOpen(asset: OpenAt, slot: Slot): boolean {
  const [window, ...more] = openings(asset, slot);
  return window?.start === slot.start && window.end === slot.end && more.length === 0;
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

function* dailyOpenings(hours: readonly Opening[], timeZone: string, { start, end }: Slot): Generator<Slot> {
  const lastDate = localTime(end, timeZone).toPlainDate();
  let date = localTime(start, timeZone).toPlainDate();
  for (; Temporal.PlainDate.compare(date, lastDate) <= 0; date = date.add({ days: 1 })) {
    const weekday = weekdayOf(date);
    const ofWeekday = hours.filter((opening) => opening.weekday === weekday);
    const today = sortBy(ofWeekday, ['start']);
    for (const opening of today) {
      const window = openingOnDate(date, opening, timeZone);
      const inside = { start: latest(start, window.start), end: earliest(end, window.end) };
      if (inside.start < inside.end) yield inside;
    }
  }
}

/**
 * A local time that does not exist when clocks go forward becomes the next existing one. If a local time exists twice
 * when clocks go back, opening is at the first and closing at the second.
 */
function openingOnDate(date: Temporal.PlainDate, { start, end }: Opening, timeZone: string): Slot {
  const at = (time: string) => date.toPlainDateTime(Temporal.PlainTime.from(time));
  const closing =
    end === '24:00'
      ? date.add({ days: 1 }).toZonedDateTime(timeZone)
      : at(end).toZonedDateTime(timeZone, { disambiguation: 'later' });
  return { start: instantOf(at(start).toZonedDateTime(timeZone)), end: instantOf(closing) };
}
