// Whether a missed booking was really missed, and the fee that is returned if it was not.
import { partId, type Instant, type Refusal } from '@jointly/kernel';
import { bookingIds } from '../state/bookings';
import { blocksWithin } from '../state/calendar';
import type { SharedAssetEvent, RecordedSharedAssetEvent } from '../events';
import { refusal } from '../refusals';
import { areTooFewLeft, wasHeldByOthers } from '../state/pieces';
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
  const time = { ...booking, start: at };
  const isTaken =
    areTooFewLeft(asset, time, blocksWithin(asset.calendar, time)) || wasHeldByOthers(asset, booking, time);
  if (!isTaken) return undefined;
  return refusal('NOT_CONFIRMED', {
    why: 'this booking was missed, and somebody else has its slot now. Excuse the booking instead',
    field: 'bookingId',
  });
}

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
