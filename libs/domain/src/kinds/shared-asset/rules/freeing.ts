// What follows when time of an asset is no longer available, or becomes free again.
import { sortBy } from 'es-toolkit';
import {
  daysAfter,
  deadlineEventId,
  ifSet,
  orThrow,
  systemActor,
  type AssociationId,
  type Instant,
  type RecordedEvent,
} from '@jointly/kernel';
import { getOrThrow } from '../../../framework/get-or-throw';
import { sharedAssetStream } from '../../../framework/streams';
import { decideBy, holdUntil, quotaRefusal } from './booking-terms';
import { isUpcoming, minutesOf, bookingIds } from '../state/bookings';
import { overlap, withBlock } from '../state/calendar';
import { evolveSharedAsset } from '../state/evolve';
import type { SharedAssetEvent, RecordedSharedAssetEvent } from '../events';
import type { Slot } from '../events/schemas';
import { freeSlots, isTaken, unavailableRefusal } from './slots';
import { isUnderway } from '../state/phase';
import type { Asset, Booking } from '../state/asset';

/** Why a period is cleared. A late return clears none: it only displaces a booking that can't begin in time. */
export type DisplacementCause = Exclude<RecordedSharedAssetEvent<'BookingDisplaced'>['data']['cause'], 'LATE_RETURN'>;

/**
 * Clears a period in which the asset is not available after all. Bookings that have not begun are displaced and offered
 * other times, and runs are cancelled. The parts of them outside this period become free, and `withPromotions` offers
 * these to enterprises on the waiting list. A run that has begun is not cancelled, since it took place. It can be
 * completed, or a coordinator cancels it.
 */
export function displaceBookings(
  asset: Asset,
  slot: Slot,
  now: Instant,
  cause: DisplacementCause,
  causeId?: string,
): SharedAssetEvent[] {
  const bookings = sortByStart(
    asset.bookings.valueSeq().filter((booking) => isUpcoming(booking) && overlap(booking, slot)),
  );
  const runs = sortByStart(
    asset.runs.valueSeq().filter((run) => isUnderway(run) && overlap(run, slot) && run.start >= now),
  );
  // A retired asset has no other times to offer.
  const displaced =
    cause === 'RETIREMENT'
      ? bookings.map((booking) => ({ booking, offered: [] }))
      : findAlternatives(asset, slot, bookings);
  return [
    ...displaced.map(({ booking, offered }) => bookingDisplacedEvent(asset, booking, cause, causeId, offered)),
    ...runs.map(({ runId }): SharedAssetEvent => {
      return { type: 'RunCancelled', data: { assetId: asset.assetId, runId, cause } };
    }),
  ];
}

const sortByStart = <Period extends Slot>(periods: Iterable<Period>): Period[] => sortBy([...periods], ['start']);

export function bookingDisplacedEvent(
  asset: Asset,
  booking: Booking,
  cause: RecordedSharedAssetEvent<'BookingDisplaced'>['data']['cause'],
  causeId: string | undefined,
  offered: readonly Slot[],
): SharedAssetEvent {
  const displacement = { cause, ...ifSet({ causeId }), alternatives: [...offered] };
  return { type: 'BookingDisplaced', data: { ...bookingIds(asset, booking), ...displacement } };
}

const searchedDays = 31;

/**
 * Finds up to three free times for each displaced booking. The first one of each is then treated as taken, so that no
 * two enterprises get the same first choice.
 */
function findAlternatives(asset: Asset, slot: Slot, bookings: readonly Booking[]) {
  // The period that displaces the bookings is not free either.
  let calendar = withBlock(asset.calendar, { id: 'displacing', of: 'DOWNTIME', ...slot });
  return bookings.map((booking) => {
    const offered = freeSlots(
      { rules: asset.rules, timeZone: asset.timeZone, calendar },
      { from: slot.end, until: daysAfter(slot.end, searchedDays), minutes: minutesOf(booking), count: 3 },
    );
    const [firstChoice] = offered;
    if (firstChoice) calendar = withBlock(calendar, { id: booking.bookingId, of: 'BOOKING', ...firstChoice });
    return { booking, offered };
  });
}

/**
 * Adds the promotions of enterprises on the waiting list whose time these events make free. They are served in the
 * order of the list, as far as their quota allows. Every decision that frees time ends with this function.
 */
export function withPromotions(
  asset: Asset,
  events: readonly SharedAssetEvent[],
  now: Instant,
): readonly SharedAssetEvent[] {
  const promotions: SharedAssetEvent[] = [];
  let assetAfter = stateAfter(asset, events, now);
  if (assetAfter.status !== 'SHARED' || unavailableRefusal(assetAfter, now)) return events;
  for (const bookingId of assetAfter.waitlist) {
    const entry = getOrThrow(assetAfter.bookings, bookingId);
    if (entry.start <= now || isTaken(assetAfter, entry) || quotaRefusal(assetAfter, entry.enterpriseId, entry))
      continue;
    const promotion = promotedEvent(assetAfter, entry, now);
    promotions.push(promotion);
    assetAfter = stateAfter(assetAfter, [promotion], now);
  }
  return [...events, ...promotions];
}

/** If bookings need approval, the time is held as long as people have to decide on any other request. */
function promotedEvent(asset: Asset, entry: Booking, now: Instant): SharedAssetEvent {
  const ids = bookingIds(asset, entry);
  if (asset.rules.approval !== 'REQUIRED')
    return { type: 'BookingPromoted', data: { ...ids, expiresAt: holdUntil(asset, entry, now) } };
  const requestedBy = orThrow(entry.requestedBy, 'the person who joined the waiting list');
  return { type: 'BookingPromoted', data: { ...ids, expiresAt: decideBy(asset, entry, { now }), requestedBy } };
}

/**
 * The state after these events, which are not recorded yet. So their ids and metadata are placeholders. No event that
 * frees time may depend on them.
 */
export const stateAfter = (asset: Asset, events: readonly SharedAssetEvent[], now: Instant): Asset =>
  events.reduce<Asset>((state, event) => evolveSharedAsset(state, withPlaceholders(asset, event, now)), asset);

const placeholder = 'foreseen' as AssociationId;

function withPlaceholders({ assetId }: Asset, event: SharedAssetEvent, now: Instant): RecordedEvent<SharedAssetEvent> {
  const stream = sharedAssetStream(placeholder, assetId);
  const id = deadlineEventId(stream, event.type, now);
  return {
    ...event,
    eventId: id,
    stream,
    association: placeholder,
    revision: 0,
    occurredAt: now,
    recordedAt: now,
    metadata: { actor: systemActor, authority: [], correlationId: id, causationId: id, clock: 'wall', salt: '' },
  };
}
