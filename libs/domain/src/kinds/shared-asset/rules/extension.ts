// An enterprise keeps the asset for longer: because it asks to, or because its next booking follows.
import { later, type Instant, type Refusal } from '@jointly/kernel';
import type { RecordedSharedAssetEvent } from '../events';
import { refusal } from '../refusals';
import type { Asset, Booking } from '../state/asset';
import { bookingIds, firstHandOver, minutesOf } from '../state/bookings';
import { blocksWithin, overlap } from '../state/calendar';
import { quotaRefusal, quotaTerms } from './booking-terms';
import { isOpen } from './opening-hours';
import { isOnTheMinute, isTaken, unavailableRefusal } from './slots';
import { expectedCharge } from './tariffs';

type Extended = RecordedSharedAssetEvent<'BookingExtended'>['data'];

export function extendedEvent(asset: Asset, booking: Booking, extension: Pick<Extended, 'end' | 'consent' | 'joins'>) {
  const slot = { start: booking.start, end: extension.end };
  const terms = { expectedCharge: expectedCharge(asset, slot, booking.member), ...quotaTerms(asset, slot) };
  return { type: 'BookingExtended', data: { ...bookingIds(asset, booking), ...terms, ...extension } } as const;
}

/** A late return stays on record if it is overdue, or if another enterprise lost a booking while the asset was away. */
function isTooLate({ bookings }: Asset, { end, enterpriseId, returnJudgedBy }: Booking, now: Instant): boolean {
  const isRecordedAsOverdue = returnJudgedBy !== undefined;
  if (isRecordedAsOverdue) return true;
  if (now <= end) return false;
  const delay = { start: end, end: now };
  return bookings.some((booking) => {
    const wasConfirmedForOthers = booking.enterpriseId !== enterpriseId && booking.confirmedBy !== undefined;
    const endedDuringDelay = booking.closedAt !== undefined && booking.closedAt >= end;
    return wasConfirmedForOthers && endedDuringDelay && overlap(booking, delay);
  });
}

/** The refusal if the booking can't last until `end`. */
export function extensionRefusal(asset: Asset, booking: Booking, end: Instant, now: Instant): Refusal | undefined {
  const { rules, timeZone } = asset;
  const added = { start: booking.end, end };
  if (!isOnTheMinute(end)) return refusal('NOT_ON_THE_MINUTE', { field: 'end' });
  if (end <= booking.end || end <= now) return refusal('NOT_A_LATER_END');
  if (minutesOf({ start: booking.start, end }) > rules.maximumMinutes)
    return refusal('TOO_LONG', { most: `${rules.maximumMinutes} minutes` });
  if (isTooLate(asset, booking, now)) return refusal('RETURN_IS_LATE');
  if (!isOpen(asset, added)) return refusal('OUTSIDE_OPENING_HOURS', { timeZone, field: 'end' });
  if (isTaken(asset, added)) return refusal('NOT_FREE_FOR_LONGER');
  return unavailableRefusal(asset, now) ?? quotaRefusal(asset, booking.enterpriseId, added);
}

/** The enterprise's own use that still runs before this booking, with nobody else's time between them. */
export function findUseToContinue(asset: Asset, next: Booking): Booking | undefined {
  if (next.status !== 'CONFIRMED') return undefined;
  const before = blocksWithin(asset.calendar, { start: firstHandOver(next), end: next.start }).at(-1);
  const running = before && asset.bookings.get(before.id);
  if (running?.status !== 'IN_USE' || running.enterpriseId !== next.enterpriseId) return undefined;
  return running.usage?.isAsBooked || isTooLate(asset, running, next.start) ? undefined : running;
}

/** The event by which a running use takes over the enterprise's next booking. `booking` is either of the two. */
export function findContinuation(asset: Asset, booking: Booking) {
  const [following] = blocksWithin(asset.calendar, { start: booking.end, end: later(booking.end, 1) });
  const followingBooking = following && asset.bookings.get(following.id);
  const next = booking.status === 'IN_USE' ? followingBooking : booking;
  const running = next && findUseToContinue(asset, next);
  return running && extendedEvent(asset, running, { end: next.end, joins: next.bookingId });
}
