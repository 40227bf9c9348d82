// A use from the logbook shows that a member did come, although nobody recorded the hand-over or the return. It takes
// the place of that member's missed and open bookings that it covers, wholly or partly.
import { sortBy } from 'es-toolkit';
import { earliest, partId, type Instant, type JsonObject } from '@jointly/kernel';
import type { SharedAssetEvent } from '../events';
import type { Asset, Booking } from '../state/asset';
import { bookingIds } from '../state/bookings';
import { overlap } from '../state/calendar';
import { bookingFeeEvents } from './billing';
import { feeWaivedEvents } from './excuses';

type Entry = {
  readonly enterpriseId: string;
  readonly startsAt: Instant;
  readonly endsAt: Instant;
  readonly pieces?: number;
  readonly firstReading?: string;
};

const listBookingsOf = ({ bookings }: Asset, member: string): Booking[] =>
  sortBy([...bookings.filter(({ enterpriseId }) => enterpriseId === member).values()], ['start', 'bookingId']);

/** Pieces that are out are covered only by an entry of as many. */
export const listCoveredBookings = (
  asset: Asset,
  { enterpriseId, startsAt, endsAt, pieces: entered = 1 }: Entry,
): Booking[] =>
  listBookingsOf(asset, enterpriseId).filter(({ status, start, end, usage, pieces = 1 }) => {
    const isMissedOrOpen =
      status === 'NO_SHOW' || status === 'CONFIRMED' || (status === 'IN_USE' && pieces === entered);
    const time = { start: earliest(start, usage?.handedOverAt ?? start), end };
    return isMissedOrOpen && overlap(time, { start: startsAt, end: endsAt });
  });

/** Returns the events that end the covered bookings, and take back their fees and their marks on the record. */
export const replacementEvents = (asset: Asset, entry: Entry): SharedAssetEvent[] =>
  listCoveredBookings(asset, entry).flatMap((booking): SharedAssetEvent[] => [
    ...feeWaivedEvents(asset, booking, 'HANDED_OVER_IN_TIME'),
    { type: 'UseWithdrawn', data: { ...bookingIds(asset, booking), isReplaced: true } },
  ]);

/** Whether the entry begins later than a recorded hand-over, or with another meter reading. */
export function contradictsHandOver({ readings }: Asset, { usage }: Booking, entry: Entry): boolean {
  if (!usage || usage.isAsBooked) return false;
  const reading = readings.find(({ readingId }) => readingId === usage.outReadingId);
  return entry.startsAt > usage.handedOverAt || reading?.value !== entry.firstReading;
}

/** Lists the no-shows that a wrong use has replaced, and that no other use covers. */
function listUncoveredNoShows(asset: Asset, wrongUse: Booking): Booking[] {
  const bookings = listBookingsOf(asset, wrongUse.enterpriseId).filter(
    ({ bookingId }) => bookingId !== wrongUse.bookingId,
  );
  const covers = ({ usage, end }: Booking, booking: Booking) =>
    usage !== undefined && overlap({ start: usage.handedOverAt, end: usage.returnedAt ?? end }, booking);
  return bookings.filter(
    (booking) => booking.wasMissed && covers(wrongUse, booking) && !bookings.some((use) => covers(use, booking)),
  );
}

/** Brings back the no-shows that a wrong use had replaced, with their fees. */
export function restoredNoShowEvents(assetAfter: Asset, wrongUse: Booking, now: Instant): SharedAssetEvent[] {
  return listUncoveredNoShows(assetAfter, wrongUse).flatMap((booking): SharedAssetEvent[] => [
    { type: 'BookingMissed', data: bookingIds(assetAfter, booking) },
    ...bookingFeeEvents(assetAfter, booking, 'NO_SHOW', now).map((fee) => withNewChargeId(fee, wrongUse)),
  ]);
}

/** The first fee keeps its id on the account, although it was waived. */
function withNewChargeId(event: SharedAssetEvent, { bookingId }: Booking): SharedAssetEvent {
  if (event.type !== 'BookingFeeCharged') return event;
  return { ...event, data: { ...event.data, chargeId: partId('charge', event.data.chargeId, bookingId) } };
}

/** Lists for an approver the bookings that an entry replaces. */
export const describeCoveredBookings = (asset: Asset, entry: JsonObject) =>
  listCoveredBookings(asset, entry as Entry).map(({ start, end, pieces, fee }) => ({
    start,
    end,
    pieces,
    returnedFee: fee?.amount,
  }));

/** Lists for an approver the no-shows that count again if this use is withdrawn, or replaced by this entry. */
export function describeRestoredNoShows(asset: Asset, wrongUseId: unknown, now: Instant, entry?: JsonObject) {
  const wrongUse = asset.bookings.get(wrongUseId as string);
  if (!wrongUse) return [];
  const { enterpriseId, startsAt: start, endsAt: end } = (entry ?? {}) as Entry;
  const staysCovered = (booking: Booking) => enterpriseId === booking.enterpriseId && overlap(booking, { start, end });
  return listUncoveredNoShows(asset, wrongUse)
    .filter((booking) => !staysCovered(booking))
    .map((booking) => {
      const [fee] = bookingFeeEvents(asset, booking, 'NO_SHOW', now);
      const noShowFee = fee?.type === 'BookingFeeCharged' ? fee.data.amount : undefined;
      return { start: booking.start, end: booking.end, noShowFee };
    });
}
