// Finds out when an asset can be booked, and explains why not.
import { days, daysAfter, earliest, instant, later, latest, type Instant, type Refusal } from '@jointly/kernel';
import { calendarLater } from '../../../parts/time-zone';
import { minutesOf } from '../state/bookings';
import { blocksWithin } from '../state/calendar';
import { slotText } from './local-time';
import { fitsOpeningHours, isOpenAt, openings } from './opening-hours';
import { listObstacles } from './pause';
import { refusal } from '../refusals';
import type { Slot } from '../events/schemas';
import type { Asset, Downtime, MaintenancePlan, SharedAssetState } from '../state/asset';

/** The parts of an asset that tell when it is available. */
export type Schedule = Pick<Asset, 'rules' | 'timeZone' | 'calendar'> & {
  readonly downtime?: Pick<Downtime, 'expectedEndAt'>;
  readonly plan?: MaintenancePlan;
};

export interface Search extends Within {
  readonly minutes: number;
  readonly count: number;
}

export interface Within {
  readonly from: Instant;
  readonly until: Instant;
  /**
   * If present, only times that can be booked at this moment are found: none in the past, none too far ahead, and none
   * at all while maintenance is due or the asset is out of service without a known end.
   */
  readonly now?: Instant;
}

/** The refusal if the asset's rules or its calendar don't allow this time, with free times to choose instead. */
export function slotRefusal(asset: Asset, wanted: Slot & OfEnterprise, now: Instant): Refusal | undefined {
  const firstRefusal = basicSlotRefusal(asset, wanted, now);
  return firstRefusal?.code === slotTaken.code ? takenRefusal(asset, wanted, now) : firstRefusal;
}

interface OfEnterprise {
  /** The enterprise that asks; absent if it is no booking. */
  readonly enterpriseId?: string;
}

/** Like `slotRefusal`, but without a search for free times. For callers that check many slots. */
export function basicSlotRefusal(asset: Asset, slot: Slot, now: Instant): Refusal | undefined {
  const firstRefusal = boundsRefusal(asset, slot, now) ?? unavailableRefusal(asset, now);
  if (firstRefusal) return firstRefusal;
  return isTaken(asset, slot) ? slotTaken : undefined;
}

const slotTaken = refusal('SLOT_TAKEN', { instead: 'Join the waitlist for it.' });

/** The refusal for a time that can't be booked even if it is free. */
export function boundsRefusal(asset: Asset, slot: Slot, now: Instant): Refusal | undefined {
  const { minimumMinutes, maximumMinutes } = asset.rules;
  const minutes = minutesOf(slot);
  const firstRefusal = spanRefusal(asset, slot, now);
  if (firstRefusal) return firstRefusal;
  if (minutes < minimumMinutes) return refusal('TOO_SHORT', { minutes: minimumMinutes });
  if (minutes > maximumMinutes) return refusal('TOO_LONG', { most: `${maximumMinutes} minutes` });
  return fitsOpeningHours(asset, slot) ? undefined : refusal('OUTSIDE_OPENING_HOURS', { timeZone: asset.timeZone });
}

/** A booking must begin and end at whole minutes, in the future and not too far ahead. */
function spanRefusal(asset: Asset, slot: Slot, now: Instant): Refusal | undefined {
  const firstRefusal = timeRefusal(slot, now);
  if (firstRefusal) return firstRefusal;
  return isTooFar(asset, slot, now) ? refusal('TOO_FAR_AHEAD', { days: asset.rules.horizonDays }) : undefined;
}

/**
 * Whether the start is beyond the horizon. The first comparison only saves time: two days or more before the horizon,
 * the time zone can't change the answer.
 */
const isTooFar = (asset: Asset, { start }: Slot, now: Instant): boolean =>
  start > daysAfter(now, asset.rules.horizonDays - 2) && start > calculateBookingHorizon(asset, now);

function timeRefusal({ start, end }: Slot, now: Instant): Refusal | undefined {
  if (!isOnTheMinute(start)) return refusal('NOT_ON_THE_MINUTE', { field: 'start' });
  if (!isOnTheMinute(end)) return refusal('NOT_ON_THE_MINUTE', { field: 'end' });
  if (end <= start) return refusal('ENDS_BEFORE_IT_STARTS', { start });
  return start < now ? refusal('IN_THE_PAST') : undefined;
}

/**
 * Returns a refusal if a booking can't be shortened to `part`. The access rules allowed the whole booked time. But a
 * booking overnight includes hours in which nobody can fetch or return the asset.
 */
export function partRefusal(asset: Asset, booked: Slot, part: Slot, now: Instant): Refusal | undefined {
  const { rules, timeZone } = asset;
  const firstRefusal = timeRefusal(part, now);
  if (firstRefusal) return firstRefusal;
  const isWithin = part.start >= booked.start && part.end <= booked.end;
  if (!isWithin || minutesOf(part) === minutesOf(booked))
    return refusal('NOT_A_SHORTER_PART', { booked: slotText(booked, timeZone) });
  const newTimes = [part.start, part.end].filter((time) => time !== booked.start && time !== booked.end);
  if (rules.canBeKeptOvernight && !newTimes.every((time) => isOpenAt(asset, time)))
    return refusal('OUTSIDE_OPENING_HOURS', { timeZone });
  return minutesOf(part) < rules.minimumMinutes ? refusal('TOO_SHORT', { minutes: rules.minimumMinutes }) : undefined;
}

/** The latest time at which a booking can begin. */
export const calculateBookingHorizon = (
  { rules, timeZone }: Pick<Schedule, 'rules' | 'timeZone'>,
  now: Instant,
): Instant => calendarLater(now, { days: rules.horizonDays }, timeZone);

export const isOnTheMinute = (at: Instant): boolean => at.endsWith(':00.000Z');

/** The most days that a joint run can occupy the asset. */
const longestBlockDays = 92;
const minutesPerDay = 1440;

/**
 * The refusal if no joint run, in which several members use the asset together, can take place at this time. Runs must
 * fit the calendar, but the rules for bookings do not apply.
 */
export function runRefusal(asset: Asset, slot: Slot, now: Instant): Refusal | undefined {
  const firstRefusal = spanRefusal(asset, slot, now);
  if (firstRefusal) return firstRefusal;
  if (minutesOf(slot) > longestBlockDays * minutesPerDay)
    return refusal('TOO_LONG', { most: `${longestBlockDays} days` });
  return unavailableRefusal(asset, now) ?? (isTaken(asset, slot) ? takenRefusal(asset, slot, now) : undefined);
}

/** The refusal if nothing can be booked at present. */
export function unavailableRefusal(asset: Asset, now: Instant): Refusal | undefined {
  if (asset.plan?.due) return refusal('MAINTENANCE_DUE');
  if (!isOutOfService(asset, now)) return undefined;
  return refusal('OUT_OF_SERVICE', { instead: 'The end is not known. Join the waitlist.' });
}

/** Whether a downtime lasts longer than expected, so that nobody knows when the asset will be available. */
export const isOutOfService = ({ downtime }: Pick<Schedule, 'downtime'>, now: Instant): boolean =>
  downtime !== undefined && downtime.expectedEndAt <= now;

export const isTaken = (asset: Pick<Asset, 'calendar' | 'rules'>, slot: Slot): boolean =>
  listObstacles(asset, slot).length > 0;

/** The refusal for a time that is taken. It names free times to choose instead. */
function takenRefusal(asset: Asset, slot: Slot & OfEnterprise, now: Instant): Refusal {
  const blocks = blocksWithin(asset.calendar, slot);
  if (blocks.length === 0) return refusal('SLOT_IN_PAUSE', { minutes: asset.rules.pauseMinutes ?? 0 });
  const isTakenBySameEnterprise = blocks.some(
    ({ id }) => slot.enterpriseId !== undefined && asset.bookings.get(id)?.enterpriseId === slot.enterpriseId,
  );
  const slotTexts = nextFreeSlots(asset, slot.start, slot.end, now).map((next) => slotText(next, asset.timeZone));
  const suggestion = slotTexts.length > 0 ? `Free next: ${slotTexts.join(', ')} (${asset.timeZone}).` : undefined;
  if (isTakenBySameEnterprise)
    return refusal('SLOT_IS_YOURS', { instead: suggestion ?? 'Release that booking first, or choose another time.' });
  return suggestion ? refusal('SLOT_TAKEN', { instead: suggestion }) : slotTaken;
}

/** Limits the search for other times. Otherwise each refusal could read a full calendar to its end. */
const searchedPeriod = days(92);

/** The next three free times of this length, from the wanted start on. */
export function nextFreeSlots(state: SharedAssetState, start: Instant, end: Instant, now: Instant = start): Slot[] {
  if (state.status !== 'SHARED') return [];
  const until = later(start, searchedPeriod);
  return freeSlots(state, { from: start, until, minutes: minutesOf({ start, end }), count: 3, now });
}

/**
 * Returns up to `search.count` free slots of `search.minutes` each, the earliest first. They don't overlap. The start
 * of the search is rounded up to a quarter of an hour.
 */
export function freeSlots(schedule: Schedule, search: Search): Slot[] {
  const slots: Slot[] = [];
  if (search.minutes <= 0) return slots;
  const length = search.minutes * 60_000;
  for (const freeSpan of freeSpans(schedule, search)) {
    const findFrom = (start: Instant) => findSlotBeginningIn(schedule, { start, end: freeSpan.end }, length);
    let slot = findFrom(latest(freeSpan.start, slots.at(-1)?.end ?? freeSpan.start));
    while (slot && slot.end <= search.until) {
      slots.push(slot);
      if (slots.length === search.count) return slots;
      slot = findFrom(slot.end);
    }
  }
  return slots;
}

/** Finds the earliest slot that begins in a free span. An asset that can be kept overnight may come back after it. */
function findSlotBeginningIn(schedule: Schedule, freeSpan: Slot, length: number): Slot | undefined {
  const earliestSlot = slotAt(freeSpan.start, length);
  if (earliestSlot.end <= freeSpan.end) return earliestSlot;
  if (!schedule.rules.canBeKeptOvernight || freeSpan.start >= freeSpan.end) return undefined;
  const [timeToReturn] = openings(schedule, { start: earliestSlot.end, end: later(freeSpan.end, length) });
  const slot = timeToReturn && slotAt(later(timeToReturn.start, -length), length);
  return slot && !isTaken(schedule, slot) ? slot : undefined;
}

/** The times when the asset is open and free, the earliest first. */
export function* freeSpans(schedule: Schedule, within: Within): Generator<Slot> {
  const span = searchablePeriod(schedule, within);
  if (!span) return;
  for (const window of openings(schedule, span)) yield* gaps(schedule, window);
}

const slotAt = (start: Instant, length: number): Slot => ({ start, end: later(start, length) });

function searchablePeriod(schedule: Schedule, { from, until, now }: Within): Slot | undefined {
  const findsOnlyBookableTimes = now !== undefined;
  if (!findsOnlyBookableTimes) return periodFromQuarterHour(from, until);
  if (schedule.plan?.due || isOutOfService(schedule, now)) return undefined;
  const horizon = calculateBookingHorizon(schedule, now);
  return periodFromQuarterHour(latest(from, now), earliest(until, horizon));
}

/** Returns the period with its start rounded up to a quarter of an hour, or undefined if nothing is left of it. */
function periodFromQuarterHour(from: Instant, end: Instant): Slot | undefined {
  const start = roundUpToQuarterHour(from);
  return start < end ? { start, end } : undefined;
}

const quarterHour = 15 * 60_000;

const roundUpToQuarterHour = (at: Instant): Instant => instant(Math.ceil(Date.parse(at) / quarterHour) * quarterHour);

/**
 * Yields the parts of a period in which nothing occupies the calendar, the earliest first. The calendar is read week by
 * week, since most searches end in the first week.
 */
function* gaps(schedule: Schedule, { start, end }: Slot): Generator<Slot> {
  let freeFrom = start;
  for (let from = start; from < end; from = daysAfter(from, 7)) {
    for (const block of listObstacles(schedule, { start: from, end: earliest(end, daysAfter(from, 7)) })) {
      if (freeFrom < block.start) yield { start: freeFrom, end: block.start };
      freeFrom = latest(freeFrom, block.end);
    }
  }
  if (freeFrom < end) yield { start: freeFrom, end };
}
