// How requests, holds, releases and the waiting list change the bookings of an asset.
// `pricedByField` notes the tariff at a booking's start. `feesAtMost` caps its fees at those that it was confirmed
// with.
import { omit } from 'es-toolkit';
import { type EventOf, type RecordedEvent, ifSet } from '@jointly/kernel';
import { getOrThrow } from '../../../../framework/get-or-throw';
import type { FoldTable } from '../../../../framework/fold-table';
import { amendedBooking, withBooking, withoutBooking } from '../bookings';
import type { RecordedSharedAssetEvent } from '../../events';
import type { Asset, BookingTerms, SharedAssetState } from '../asset';
import type { BookingStatus } from '../../events/enums';
import { feesByCause, pricedByField, tariffAt } from '../tariffs';
import type * as bookingEvents from '../../events/booking';

export const bookingFolds: FoldTable<SharedAssetState, EventOf<typeof bookingEvents>> = {
  BookingRequested: (asset, { data }) =>
    withBooking(asset, {
      ...storedTerms(data),
      ...pricedByField(asset, data),
      status: 'REQUESTED',
      cutOffPassed: false,
      ...ifSet({ expiresAt: data.decideBy }),
      ...remainingFees(asset, data),
    }),
  BookingHeld: withHeldBooking,
  BookingPromoted: (asset, event) => withHeldBooking(withoutWaitlistPlace(asset, event), event),
  BookingConfirmed: (asset, { data, eventId }) => {
    const { expiresAt: _, ...booking } = getOrThrow(asset.bookings, data.bookingId);
    const tariff = tariffAt(asset, booking.start);
    const feeLimit = tariff && { feesAtMost: booking.feesAtMost ?? feesByCause(tariff) };
    return withBooking(asset, { ...booking, status: 'CONFIRMED', confirmedBy: eventId, ...feeLimit });
  },
  BookingExtended: (asset, event) => {
    const { bookingId, joins } = event.data;
    // `joins` names the enterprise's next booking, whose time the extended one takes over.
    const assetWithoutNextBooking =
      joins === undefined ? asset : endBookingAs('RELEASED')(asset, { ...event, data: { bookingId: joins } });
    const booking = omit(getOrThrow(asset.bookings, bookingId), ['quotaPeriod', 'quotaParts']);
    const terms = { ...omit(event.data, ['assetId', 'joins', 'consent']), ...pricedByField(asset, booking) };
    return withBooking(assetWithoutNextBooking, { ...booking, ...terms, confirmedBy: event.eventId });
  },
  ReleaseCutOffPassed: (asset, { data }) => amendedBooking(asset, data, { cutOffPassed: true }),
  BookingDeclined: endBookingAs('DECLINED'),
  BookingLapsed: endBookingAs('LAPSED'),
  // Only a late release counts as a booking that was not kept.
  BookingReleased: (asset, event) => endBookingAs('RELEASED', { isNotKept: event.data.late })(asset, event),
  BookingMissed: (asset, event) => {
    const { wasMissed, ...booking } = getOrThrow(asset.bookings, event.data.bookingId);
    // If the use that had replaced the no-show is withdrawn, this event states the commitment again.
    const restored = wasMissed ? withBooking(asset, { ...booking, confirmedBy: event.eventId }) : asset;
    return endBookingAs('NO_SHOW', { isNotKept: true })(restored, event);
  },
  // `blamedBy` names the latest event that judged whether the booking was kept. A later judgement replaces it.
  BookingExcused: (asset, { data, eventId }) => amendedBooking(asset, data, { excused: true, blamedBy: eventId }),
  BookingDisplaced: endBookingAs('DISPLACED'),
  WaitlistJoined: (asset, event) => {
    const withWaitlist = { ...asset, waitlist: asset.waitlist.push(event.data.bookingId) };
    const requestedBy = event.metadata.actor;
    return withBooking(withWaitlist, {
      ...storedTerms(event.data),
      ...pricedByField(asset, event.data),
      status: 'WAITLISTED',
      cutOffPassed: false,
      requestedBy,
    });
  },
  WaitlistLeft: (asset, event) => withoutWaitlistPlace(withoutBooking(asset, event.data.bookingId), event),
};

type Requested = RecordedSharedAssetEvent<'BookingRequested'>['data'];

/**
 * Returns the limit on the fees of a booking that replaces a released one, as when a booking is shortened. The fee that
 * the release has cost is deducted, so that both bookings together cost no more than releasing the whole time.
 */
function remainingFees({ bookings }: Asset, { insteadOf = '', pieces = 1 }: Requested) {
  // No booking has the id '', so nothing is found if this one replaces none.
  const { status, feesAtMost, fee, pieces: formerPieces = 1 } = bookings.get(insteadOf) ?? {};
  if (status !== 'RELEASED' || !feesAtMost) return {};
  const remainingFee = feesAtMost.LATE_RELEASE * formerPieces - (fee?.amount.minor ?? 0);
  const forEachPiece = Math.floor(remainingFee / Math.min(pieces, formerPieces));
  return { feesAtMost: { ...feesAtMost, LATE_RELEASE: Math.min(feesAtMost.LATE_RELEASE, forEachPiece) } };
}

type OfBooking = Pick<RecordedEvent, 'recordedAt' | 'eventId'> & { readonly data: { readonly bookingId: string } };

/**
 * Returns the fields of a request that the state keeps. It leaves out encrypted fields, and those that only the request
 * needs.
 */
const storedTerms = ({
  assetId: _,
  rulesVersion: _version,
  purpose: _purpose,
  consent: _consent,
  decideBy: _decideBy,
  insteadOf: _insteadOf,
  ...terms
}: Requested): BookingTerms => terms;

function withHeldBooking(asset: Asset, { data }: RecordedSharedAssetEvent<'BookingHeld' | 'BookingPromoted'>): Asset {
  return amendedBooking(asset, data, { status: 'HELD', expiresAt: data.expiresAt });
}

const withoutWaitlistPlace = (asset: Asset, { data }: OfBooking): Asset => ({
  ...asset,
  waitlist: asset.waitlist.filter((waitingBookingId) => waitingBookingId !== data.bookingId),
});

/** Makes the fold that ends a booking with this status. `isNotKept` is set if its enterprise is to blame. */
function endBookingAs(status: BookingStatus, { isNotKept = false } = {}) {
  return (asset: Asset, { data, recordedAt, eventId }: OfBooking): Asset => {
    const { expiresAt: _, ...booking } = getOrThrow(asset.bookings, data.bookingId);
    return withBooking(asset, { ...booking, status, closedAt: recordedAt, ...(isNotKept && { blamedBy: eventId }) });
  };
}
