// When a period of an asset is no longer available, the bookings in it are displaced: they end, and their enterprises
// are offered other times. When a period becomes free, bookings on the waiting list are promoted: the time is held for
// their enterprises.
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
import { freeSlots, isTaken } from './free-times';
import { unavailableRefusal } from './slots';
import { piecesOf } from '../state/pieces';
import { isUnderway } from '../state/phase';
import type { Asset, Booking } from '../state/asset';

/**
 * Why all bookings in a period are displaced. A late return is no such cause: it displaces only a booking that can't
 * begin in time.
 */
export type DisplacementCause = Exclude<RecordedSharedAssetEvent<'BookingDisplaced'>['data']['cause'], 'LATE_RETURN'>;

/**
 * Returns the events that clear a period in which the asset is not available. Bookings that have not begun are
 * displaced, and joint runs that have not begun are cancelled. Their time outside the period becomes free, which the
 * caller offers to the waiting list with `withPromotions`. A run that has begun stays, until a coordinator completes or
 * cancels it.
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
  const displacements =
    cause === 'RETIREMENT'
      ? bookings.map((booking) => ({ booking, offeredSlots: [] }))
      : findAlternatives(asset, slot, bookings);
  return [
    ...displacements.map(({ booking, offeredSlots }) =>
      bookingDisplacedEvent(asset, booking, cause, causeId, offeredSlots),
    ),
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
  offeredSlots: readonly Slot[],
): SharedAssetEvent {
  const displacement = { cause, ...ifSet({ causeId }), alternatives: [...offeredSlots] };
  return { type: 'BookingDisplaced', data: { ...bookingIds(asset, booking), ...displacement } };
}

const searchedDays = 31;

/**
 * Finds up to three free times for each displaced booking. A booking's first alternative is then treated as taken, so
 * that no two enterprises get the same first choice.
 */
function findAlternatives(asset: Asset, slot: Slot, bookings: readonly Booking[]) {
  // The period that displaces the bookings is not free either.
  let calendar = withBlock(asset.calendar, { id: 'displacing', of: 'DOWNTIME', ...slot });
  return bookings.map((booking) => {
    const pieces = piecesOf(booking);
    const offeredSlots = freeSlots(
      { rules: asset.rules, timeZone: asset.timeZone, calendar },
      { from: slot.end, until: daysAfter(slot.end, searchedDays), minutes: minutesOf(booking), pieces, count: 3 },
    );
    const [firstChoice] = offeredSlots;
    if (firstChoice) calendar = withBlock(calendar, { id: booking.bookingId, of: 'BOOKING', pieces, ...firstChoice });
    return { booking, offeredSlots };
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
  const isBookable = assetAfter.status === 'SHARED' && unavailableRefusal(assetAfter, now) === undefined;
  if (!isBookable) return events;
  for (const bookingId of assetAfter.waitlist) {
    const waitingBooking = getOrThrow(assetAfter.bookings, bookingId);
    const hasBegun = waitingBooking.start <= now;
    if (hasBegun || isTaken(assetAfter, waitingBooking)) continue;
    const exceedsQuota = quotaRefusal(assetAfter, waitingBooking.enterpriseId, waitingBooking) !== undefined;
    if (exceedsQuota) continue;
    const promotion = promotedEvent(assetAfter, waitingBooking, now);
    promotions.push(promotion);
    assetAfter = stateAfter(assetAfter, [promotion], now);
  }
  return [...events, ...promotions];
}

/**
 * Returns the event that holds the time for a waiting booking. If bookings need approval, the hold lasts as long as a
 * request waits for approval.
 */
function promotedEvent(asset: Asset, waitingBooking: Booking, now: Instant): SharedAssetEvent {
  const ids = bookingIds(asset, waitingBooking);
  if (asset.rules.approval !== 'REQUIRED')
    return { type: 'BookingPromoted', data: { ...ids, expiresAt: holdUntil(asset, waitingBooking, now) } };
  const requestedBy = orThrow(waitingBooking.requestedBy, 'the person who joined the waiting list');
  return {
    type: 'BookingPromoted',
    data: { ...ids, expiresAt: decideBy(asset, waitingBooking, { now }), requestedBy },
  };
}

/**
 * Returns the state that the asset will have after these events, which are not recorded yet. Their ids and metadata are
 * placeholders, so a decision must not depend on those.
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
