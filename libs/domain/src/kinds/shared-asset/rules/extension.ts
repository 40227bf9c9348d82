// Extends a booking. An enterprise can ask for a later end. A running use is also extended automatically if the same
// enterprise has the next booking: the use then takes over that booking's time.
import { later, type Instant, type Refusal } from '@jointly/kernel';
import type { RecordedSharedAssetEvent } from '../events';
import { refusal } from '../refusals';
import type { Asset, Booking } from '../state/asset';
import { bookingIds, firstHandOver, minutesOf } from '../state/bookings';
import { blocksWithin, overlap } from '../state/calendar';
import { hasPieces, areTooFewLeft, piecesOf } from '../state/pieces';
import { quotaRefusal, quotaTerms } from './booking-terms';
import { isOpen, isOpenAt } from './opening-hours';
import { listObstacles } from './pause';
import { isOnTheMinute, piecesRefusal, unavailableRefusal } from './slots';
import { expectedCharge } from './tariffs';

type Extended = RecordedSharedAssetEvent<'BookingExtended'>['data'];

export function extendedEvent(asset: Asset, booking: Booking, extension: Pick<Extended, 'end' | 'consent' | 'joins'>) {
  const slot = { ...booking, end: extension.end };
  const terms = { expectedCharge: expectedCharge(asset, slot, booking.member), ...quotaTerms(asset, slot) };
  return { type: 'BookingExtended', data: { ...bookingIds(asset, booking), ...terms, ...extension } } as const;
}

/**
 * Whether it is too late to extend the booking, because the extension would hide a late return. That is so if the
 * return is recorded as overdue, or if another enterprise lost a booking during the delay.
 */
function isTooLate(asset: Asset, { end, enterpriseId, returnJudgedBy }: Booking, now: Instant): boolean {
  const isRecordedAsOverdue = returnJudgedBy !== undefined;
  if (isRecordedAsOverdue) return true;
  if (now <= end) return false;
  const delay = { start: end, end: now };
  return asset.bookings.some((booking) => {
    // With several pieces, other bookings also end for reasons of their own.
    if (hasPieces(asset) && booking.status !== 'DISPLACED') return false;
    const wasConfirmedForOthers = booking.enterpriseId !== enterpriseId && booking.confirmedBy !== undefined;
    const endedDuringDelay = booking.closedAt !== undefined && booking.closedAt >= end;
    return wasConfirmedForOthers && endedDuringDelay && overlap(booking, delay);
  });
}

/** The refusal if the booking can't last until `end`. */
export function extensionRefusal(asset: Asset, booking: Booking, end: Instant, now: Instant): Refusal | undefined {
  const { rules, timeZone } = asset;
  const addedTime = { start: booking.end, end, pieces: piecesOf(booking) };
  if (!isOnTheMinute(end)) return refusal('NOT_ON_THE_MINUTE', { field: 'end' });
  if (end <= booking.end || end <= now) return refusal('NOT_A_LATER_END');
  if (minutesOf({ start: booking.start, end }) > rules.maximumMinutes)
    return refusal('TOO_LONG', { most: `${rules.maximumMinutes} minutes` });
  if (isTooLate(asset, booking, now)) return refusal('RETURN_IS_LATE');
  const canBeReturned = rules.canBeKeptOvernight ? isOpenAt(asset, end) : isOpen(asset, addedTime);
  if (!canBeReturned) return refusal('OUTSIDE_OPENING_HOURS', { timeZone, field: 'end' });
  if (listObstacles(asset, addedTime, booking.bookingId).length > 0) return refusal('NOT_FREE_FOR_LONGER');
  return (
    unavailableRefusal(asset, now) ??
    piecesRefusal(asset, { ...booking, end }) ??
    quotaRefusal(asset, booking.enterpriseId, addedTime)
  );
}

/**
 * Finds the running use that can take over the booking `next`. It must be the same enterprise's use of as many
 * pieces, which nobody else needs between the two.
 */
export function findUseToContinue(asset: Asset, next: Booking): Booking | undefined {
  if (next.status !== 'CONFIRMED') return undefined;
  const isSameUse = ({ status, enterpriseId, pieces = 1, end }: Booking) =>
    status === 'IN_USE' && enterpriseId === next.enterpriseId && pieces === piecesOf(next) && end <= next.start;
  const earlierBlocks = blocksWithin(asset.calendar, { start: firstHandOver(next), end: next.start });
  const previousBooking = (hasPieces(asset) ? earlierBlocks : earlierBlocks.slice(-1))
    .map(({ id }) => asset.bookings.get(id))
    .findLast((booking) => booking && isSameUse(booking));
  if (!previousBooking) return undefined;
  const gap = { ...next, start: previousBooking.end, end: next.start };
  if (areTooFewLeft(asset, gap, blocksWithin(asset.calendar, gap))) return undefined;
  // A use without a recorded hand-over ends by itself at its booked end.
  if (previousBooking.usage?.isAsBooked) return undefined;
  return isTooLate(asset, previousBooking, next.start) ? undefined : previousBooking;
}

/**
 * Returns the event by which a running use takes over the enterprise's next booking, if it can. `booking` is either the
 * running use or that next booking.
 */
export function findContinuation(asset: Asset, booking: Booking) {
  const momentAfterEnd = { start: booking.end, end: later(booking.end, 1) };
  const findFollowing = () =>
    blocksWithin(asset.calendar, momentAfterEnd)
      .map(({ id }) => asset.bookings.get(id))
      .find((following) => following && findUseToContinue(asset, following)?.bookingId === booking.bookingId);
  const next = booking.status === 'IN_USE' ? findFollowing() : booking;
  if (!next) return undefined;
  const runningUse = findUseToContinue(asset, next);
  if (!runningUse) return undefined;
  return extendedEvent(asset, runningUse, { end: next.end, joins: next.bookingId });
}
