// Finds the times at which a shared asset can be booked. An asset is one machine, or has equal pieces, such as 20
// tables. A time is free if it lies within the opening hours and enough pieces are left. A "span" is a whole free
// stretch, such as 9:00 to 12:00, and a "slot" is a time of the wanted length, such as 9:00 to 10:00.
import { days, daysAfter, earliest, instant, later, latest, type Instant } from '@jointly/kernel';
import { calendarLater } from '../../../parts/time-zone';
import type { Demand, Pieces, Slot } from '../events/schemas';
import type { Asset, Downtime, MaintenancePlan, SharedAssetState } from '../state/asset';
import { minutesOf } from '../state/bookings';
import { listTakenPieces, piecesOf } from '../state/pieces';
import { openings } from './opening-hours';
import { countFreePieces, listObstacles, listTakenTimes } from './pause';

/** The parts of an asset that tell when it is available. */
export type Schedule = Pick<Asset, 'rules' | 'timeZone' | 'calendar'> & {
  readonly downtime?: Pick<Downtime, 'expectedEndAt'>;
  readonly plan?: MaintenancePlan;
};

/** Asks for `count` slots of so many `minutes` each. */
export interface Search extends Within {
  readonly minutes: number;
  readonly count: number;
}

/** The period that is searched, and the number of pieces that must be free. */
export interface Within extends Pieces {
  readonly from: Instant;
  readonly until: Instant;
  /**
   * If present, only times that can be booked at this moment are found: none in the past, none too far ahead, and none
   * at all while maintenance is due or the asset is out of service without a known end.
   */
  readonly now?: Instant;
}

/** The latest time at which a booking can begin. */
export const calculateBookingHorizon = (
  { rules, timeZone }: Pick<Schedule, 'rules' | 'timeZone'>,
  now: Instant,
): Instant => calendarLater(now, { days: rules.horizonDays }, timeZone);

/** Whether a downtime lasts longer than expected, so that nobody knows when the asset will be available. */
export const isOutOfService = ({ downtime }: Pick<Schedule, 'downtime'>, now: Instant): boolean =>
  downtime !== undefined && downtime.expectedEndAt <= now;

export const isTaken = (asset: Pick<Asset, 'calendar' | 'rules'>, wanted: Demand): boolean =>
  listObstacles(asset, wanted).length > 0;

/** Limits the search for other times. Otherwise each refusal could read a full calendar to its end. */
const searchedPeriod = days(92);

/** The next three free times for as long and as many pieces, from the wanted start on. */
export function nextFreeSlots(state: SharedAssetState, wanted: Demand, now: Instant = wanted.start): Slot[] {
  if (state.status !== 'SHARED') return [];
  const period = { from: wanted.start, until: later(wanted.start, searchedPeriod) };
  return freeSlots(state, { ...period, minutes: minutesOf(wanted), pieces: piecesOf(wanted), count: 3, now });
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
    const findFrom = (start: Instant) =>
      findSlotBeginningIn(schedule, { start, end: freeSpan.end, pieces: piecesOf(search) }, length);
    let slot = findFrom(latest(freeSpan.start, slots.at(-1)?.end ?? freeSpan.start));
    while (slot && slot.end <= search.until) {
      slots.push(slot);
      if (slots.length === search.count) return slots;
      slot = findFrom(slot.end);
    }
  }
  return slots;
}

/**
 * Finds the earliest slot of `length` milliseconds that begins in a free span. If the asset can be kept overnight, the
 * slot may end after that span, at a time when the asset is open for its return.
 */
function findSlotBeginningIn(schedule: Schedule, freeSpan: Demand, length: number): Slot | undefined {
  const earliestSlot = slotAt(freeSpan.start, length);
  if (earliestSlot.end <= freeSpan.end) return earliestSlot;
  if (!schedule.rules.canBeKeptOvernight || freeSpan.start >= freeSpan.end) return undefined;
  const [timeToReturn] = openings(schedule, { start: earliestSlot.end, end: later(freeSpan.end, length) });
  const slot = timeToReturn && slotAt(later(timeToReturn.start, -length), length);
  return slot && !isTaken(schedule, { ...freeSpan, ...slot }) ? slot : undefined;
}

/** The times when the asset is open and free, the earliest first. */
export function* freeSpans(schedule: Schedule, within: Within): Generator<Slot> {
  const span = searchablePeriod(schedule, within);
  if (!span || piecesOf(within) > piecesOf(schedule.rules)) return;
  for (const window of openings(schedule, span)) yield* gaps(schedule, { ...window, pieces: piecesOf(within) });
}

/** Divides the free times where the number of free pieces changes. */
export function listFreePieces(schedule: Schedule, within: Within): (Slot & Required<Pieces>)[] {
  const parts = [...freeSpans(schedule, within)].flatMap((span) => {
    const takenTimes = listTakenTimes(schedule, span);
    const changes = takenTimes.flatMap(({ start, end }) => [start, end]);
    const starts = [span.start, ...new Set(changes.filter((time) => time > span.start && time < span.end).sort())];
    const slots = starts.map((start, index) => ({ start, end: starts[index + 1] ?? span.end }));
    return slots.map((slot) => ({ ...slot, pieces: countFreePieces(schedule, slot, takenTimes) }));
  });
  // This joins neighbours with the same number, so that no booking's start or end is revealed without need.
  return listTakenPieces(parts).filter(({ pieces }) => pieces > 0);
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
 * Yields the parts of a period in which enough pieces are free, the earliest first. The calendar is read week by
 * week, since most searches end in the first week.
 */
function* gaps(schedule: Schedule, { start, end, pieces = 1 }: Demand): Generator<Slot> {
  let freeFrom = start;
  for (let from = start; from < end; from = daysAfter(from, 7)) {
    for (const block of listObstacles(schedule, { start: from, end: earliest(end, daysAfter(from, 7)), pieces })) {
      if (freeFrom < block.start) yield { start: freeFrom, end: block.start };
      freeFrom = latest(freeFrom, block.end);
    }
  }
  if (freeFrom < end) yield { start: freeFrom, end };
}
