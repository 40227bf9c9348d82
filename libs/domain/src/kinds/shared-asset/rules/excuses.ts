// Whether a missed booking was really missed, and the fee that is returned if it was not.
import { partId, type Instant, type Refusal } from '@jointly/kernel';
import { bookingIds } from '../state/bookings';
import { blocksWithin, overlap } from '../state/calendar';
import type { SharedAssetEvent, RecordedSharedAssetEvent } from '../events';
import { refusal } from '../refusals';
import type { Slot } from '../events/schemas';
import type { Asset, Booking } from '../state/asset';

/**
 * Checks a hand-over at the time `at` for a booking that is on record as a no-show. It is refused if it was too late,
 * or if somebody else has the slot now. Otherwise the hand-over was in time and is only recorded late.
 */
export function missedRefusal(asset: Asset, booking: Booking, at: Instant): Refusal | undefined {
  if (at >= booking.noShowAt)
    return refusal('NOT_CONFIRMED', {
      why: `this booking was missed, since the asset was not handed over before ${booking.noShowAt}. If nobody is to blame, excuse the booking instead`,
      field: 'occurredAt',
    });
  const time = { start: at, end: booking.end };
  const isTaken = blocksWithin(asset.calendar, time).length > 0 || findOtherUse(asset, booking, time) !== undefined;
  if (!isTaken) return undefined;
  return refusal('NOT_CONFIRMED', {
    why: 'this booking was missed, and somebody else has its slot now. Excuse the booking instead',
    field: 'bookingId',
  });
}

/** Finds another booking whose enterprise had the asset during this time, even if that was after its booked end. */
export const findOtherUse = ({ bookings }: Asset, { bookingId }: Booking, time: Slot): Booking | undefined =>
  bookings.find(
    ({ bookingId: otherBookingId, usage }) =>
      otherBookingId !== bookingId &&
      usage !== undefined &&
      overlap({ start: usage.handedOverAt, end: usage.returnedAt ?? time.end }, time),
  );

/** Returns the event that refunds the booking's fee, if one was charged. */
export function feeWaivedEvents(
  asset: Asset,
  booking: Booking,
  cause: RecordedSharedAssetEvent<'BookingFeeWaived'>['data']['cause'],
): SharedAssetEvent[] {
  if (!booking.fee) return [];
  const { chargeId, amount } = booking.fee;
  const creditId = partId('credit', chargeId, 'waived');
  return [{ type: 'BookingFeeWaived', data: { ...bookingIds(asset, booking), chargeId, creditId, amount, cause } }];
}
