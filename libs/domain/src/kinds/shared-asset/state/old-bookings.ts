// Keeps the state of an asset small.
import { partition, sortBy } from 'es-toolkit';
import type { List } from 'immutable';
import { daysBefore, earliest, latest, type RecordedEvent, type Instant, type JsonObject } from '@jointly/kernel';
import type { HasChanges } from '../../../framework/proposed-changes';
import { countsToQuota, firstHandOver, withoutBooking } from './bookings';
import { dayOf } from './calendar';
import type { Asset, Booking, Run } from './asset';

/** Longer than any quota period, so that the use in the current one is known. */
const keptDays = 32;

/** Runs (joint productions or tests on the asset) are kept longer, since their cost may be corrected late. */
const runsKeptDays = 365;

/** Uses can be corrected until the accounts of their year are closed. */
const usesKeptDays = 400;

/** An asset that is used many times a day keeps only so many uses beyond the last month. */
const mostOlderUses = 2_000;

const cleanUpEveryDays = 7;

/**
 * Removes old bookings, on which no decision depends any more; the log still has them. So the state contains what is
 * ahead, about one past month and the uses of a year, whatever the asset's age. This is done once a week and not with
 * every event, since it looks at everything that is kept.
 * `asset.day` is the day on which it was last done.
 */
export function withoutOldBookings(asset: Asset, { recordedAt, data }: RecordedEvent): Asset {
  const day = dayOf(recordedAt);
  if (day < asset.day + cleanUpEveryDays) return asset;
  const trimmed = withoutOldBookingsAndRuns({ ...asset, day }, recordedAt, listIdsInUse(asset, data));
  return withoutWhatNoBillNeeds(trimmed, usesKeptSince(recordedAt));
}

/**
 * The ids of bookings and runs that are kept however old they are: those about which something waits for a second person,
 * and the one that this event is about, since further events of its decision may follow.
 */
function listIdsInUse({ changes = {}, words, readings }: Asset & HasChanges, eventData: JsonObject): unknown[] {
  // `said` holds the fields of a command that waits for a second person, or that this event approves.
  const waiting = [...Object.values(changes), ...words.values()].map(({ said: command }) => command);
  const approved = (eventData['said'] ?? {}) as JsonObject;
  return [eventData, approved, ...waiting].flatMap(({ bookingId, corrects, runId, readingId }) => [
    bookingId,
    corrects,
    runId,
    readings.find((reading) => reading.readingId === readingId)?.bookingId,
  ]);
}

function withoutOldBookingsAndRuns(asset: Asset, now: Instant, idsInUse: readonly unknown[]): Asset {
  const keepFrom = keptSince(now);
  const older = [...asset.bookings.values()].filter(
    (booking) => !isRecentBooking(booking, now) && !idsInUse.includes(booking.bookingId),
  );
  const [uses, unusedBookings] = partition(older, (booking) => isCorrectable(booking, now));
  const usesBeyondLimit = sortBy(uses, ['start', 'bookingId']).slice(0, -mostOlderUses);
  const old = [...unusedBookings, ...usesBeyondLimit];
  const trimmed = old.reduce((state, { bookingId }) => withoutBooking(state, bookingId), asset);
  const firstDay = dayOf(keepFrom);
  return {
    ...trimmed,
    calendar: { byDay: trimmed.calendar.byDay.filter((_, day) => day >= firstDay) },
    runs: trimmed.runs.filter((run) => isRunNeeded(run, keepFrom) || idsInUse.includes(run.runId)),
  };
}

const isRunNeeded = ({ closedAt, stated }: Run, keepFrom: Instant): boolean =>
  closedAt === undefined || stated !== undefined || closedAt >= daysBefore(keepFrom, runsKeptDays);

const keptSince = (now: Instant): Instant => daysBefore(now, keptDays);

export const usesKeptSince = (now: Instant): Instant => daysBefore(now, usesKeptDays);

/** Whether something new can be decided about the booking. This depends on the time, and not on the last clean-up. */
export const isCorrectable = (booking: Booking | undefined, now: Instant): boolean =>
  booking !== undefined && !isTooOld(booking, booking.usage ? usesKeptSince(now) : keptSince(now));

/** Whether a late report of a downtime or a corrected hire price still changes the booking. */
export const isRecentBooking = (booking: Booking, now: Instant): boolean => !isTooOld(booking, keptSince(now));

const isTooOld = (booking: Booking, keepFrom: Instant): boolean =>
  booking.closedAt !== undefined && forgettableFrom(booking, booking.closedAt) < keepFrom;

/** A booking that counts towards a quota is needed until its booked time has ended. */
const forgettableFrom = (booking: Booking, closedAt: Instant): Instant =>
  countsToQuota(booking) ? latest(closedAt, booking.end) : closedAt;

/** Keeps the readings, tariffs and downtimes that a bill or a correction may still need. */
function withoutWhatNoBillNeeds(asset: Asset, keepFrom: Instant): Asset {
  const neededFrom = asset.bookings.reduce((first, booking) => earliest(first, firstHandOver(booking)), keepFrom);
  return {
    ...asset,
    readings: keepFromLastMatch(asset.readings, ({ at }) => at <= neededFrom),
    tariffs: keepFromLastMatch(asset.tariffs, ({ startsAt }) => startsAt <= neededFrom),
    pastDowntimes: asset.pastDowntimes.filter(({ end }) => end > neededFrom),
  };
}

/** The last item for which the condition holds, and all after it. */
function keepFromLastMatch<Item>(list: List<Item>, holds: (item: Item) => boolean): List<Item> {
  const lastMatch = list.findLastIndex(holds);
  return lastMatch <= 0 ? list : list.slice(lastMatch);
}
