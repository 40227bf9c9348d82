// Keeps the state of an asset small, by removing old bookings, runs, readings, tariffs and downtimes. The log still has
// all of them.
import { partition, sortBy } from 'es-toolkit';
import type { List } from 'immutable';
import { daysBefore, earliest, latest, type RecordedEvent, type Instant, type JsonObject } from '@jointly/kernel';
import type { HasChanges } from '../../../framework/proposed-changes';
import { countsToQuota, firstHandOver, withoutBooking } from './bookings';
import { dayOf } from './calendar';
import type { Asset, Booking, Run } from './asset';

/** How long a booking is kept after it ended. This is longer than any quota period, so quotas stay correct. */
const keptDays = 32;

/** Runs (joint productions or tests on the asset) are kept longer, since their cost may be corrected late. */
const runsKeptDays = 365;

/** Uses can be corrected until the accounts of their year are closed. */
const usesKeptDays = 400;

/** The most uses that are kept beyond `keptDays`. This matters for an asset that is used many times a day. */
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
  const trimmedAsset = withoutOldBookingsAndRuns({ ...asset, day }, recordedAt, listIdsInUse(asset, data));
  return withoutWhatNoBillNeeds(trimmedAsset, usesKeptSince(recordedAt));
}

/**
 * Returns the ids of the bookings and runs that are kept however old they are. These are the ones that a command names
 * while it waits for a second person (`changes` and `words`). They also include the one that the present event names,
 * since further events of the same decision may follow.
 */
function listIdsInUse({ changes = {}, words, readings }: Asset & HasChanges, eventData: JsonObject): unknown[] {
  // `said` holds the fields of a command that waits for a second person, or that this event approves.
  const waitingInputs = [...Object.values(changes), ...words.values()].map(({ said: command }) => command);
  const approvedInput = (eventData['said'] ?? {}) as JsonObject;
  return [eventData, approvedInput, ...waitingInputs].flatMap(({ bookingId, corrects, runId, readingId }) => [
    bookingId,
    corrects,
    runId,
    readings.find((reading) => reading.readingId === readingId)?.bookingId,
  ]);
}

function withoutOldBookingsAndRuns(asset: Asset, now: Instant, idsInUse: readonly unknown[]): Asset {
  const keepFrom = keptSince(now);
  const olderBookings = [...asset.bookings.values()].filter(
    (booking) =>
      !isRecentBooking(booking, now) && !canBeRevalued(booking, now) && !idsInUse.includes(booking.bookingId),
  );
  const [correctableUses, expiredBookings] = partition(olderBookings, (booking) => isCorrectable(booking, now));
  const usesOldestFirst = sortBy(correctableUses, ['start', 'bookingId']);
  const excessCount = Math.max(0, usesOldestFirst.length - mostOlderUses);
  const usesBeyondLimit = usesOldestFirst.slice(0, excessCount);
  const bookingsToRemove = [...expiredBookings, ...usesBeyondLimit];
  const trimmedAsset = bookingsToRemove.reduce((state, { bookingId }) => withoutBooking(state, bookingId), asset);
  const firstDay = dayOf(keepFrom);
  return {
    ...trimmedAsset,
    calendar: { byDay: trimmedAsset.calendar.byDay.filter((_, day) => day >= firstDay) },
    runs: trimmedAsset.runs.filter((run) => isRunNeeded(run, keepFrom) || idsInUse.includes(run.runId)),
  };
}

/** A no-show or a late release is kept as long as a use, since a corrected tariff changes its weight in reliability. */
function canBeRevalued(booking: Booking, now: Instant): boolean {
  const isBroken = Boolean(booking.blamedBy ?? booking.wasMissed) && !booking.excused && !booking.usage;
  return isBroken && !isTooOld(booking, usesKeptSince(now));
}

/** A run is needed while it is open or recent, or has a cost that waits for approval or was rejected (`stated`). */
const isRunNeeded = ({ closedAt, stated }: Run, keepFrom: Instant): boolean =>
  closedAt === undefined || stated !== undefined || closedAt >= daysBefore(keepFrom, runsKeptDays);

const keptSince = (now: Instant): Instant => daysBefore(now, keptDays);

export const usesKeptSince = (now: Instant): Instant => daysBefore(now, usesKeptDays);

/**
 * Whether the booking exists and is recent enough for a new decision about it. This depends only on its age, and not on
 * when the state was last cleaned up.
 */
export function isCorrectable(booking: Booking | undefined, now: Instant): boolean {
  if (!booking) return false;
  const wasUsed = booking.usage !== undefined;
  const keepFrom = wasUsed ? usesKeptSince(now) : keptSince(now);
  return !isTooOld(booking, keepFrom);
}

/** Whether a late report of a downtime still changes the booking. */
export const isRecentBooking = (booking: Booking, now: Instant): boolean => !isTooOld(booking, keptSince(now));

const isTooOld = (booking: Booking, keepFrom: Instant): boolean =>
  booking.closedAt !== undefined && forgettableFrom(booking, booking.closedAt) < keepFrom;

/** Returns the time from which a booking's age counts. If it uses quota, that is its booked end at the earliest. */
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

/** Drops the items before the last one for which the condition holds. */
function keepFromLastMatch<Item>(list: List<Item>, holds: (item: Item) => boolean): List<Item> {
  const lastMatch = list.findLastIndex(holds);
  return lastMatch <= 0 ? list : list.slice(lastMatch);
}
