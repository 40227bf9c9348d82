// A billed use is compared with baselines, such as a hire rate, to measure its saving. When a baseline is corrected,
// recent uses are compared again. Their bills stay as they are.
import type { Instant } from '@jointly/kernel';
import type { SharedAssetEvent } from '../events';
import type { Asset } from '../state/asset';
import { bookingIds } from '../state/bookings';
import { isRecentBooking } from '../state/old-bookings';
import { baselineCosts } from './billing';

/** One append has room for this many comparisons. */
const maxUsesPerAppend = 400;

/**
 * Returns the events that compare recent uses with the corrected baseline, in the order of their ids and beginning
 * after `afterBookingId`. If not all fit into one append, the last event has `continuesWith`, and a process then sends
 * a command for the rest.
 */
export function comparedAgainEvents(
  asset: Asset,
  { baselineId, afterBookingId = '' }: { readonly baselineId: string; readonly afterBookingId?: string },
  now: Instant,
): SharedAssetEvent[] {
  const remainingBookings = asset.bookings.filter(
    (booking, id) => id > afterBookingId && isRecentBooking(booking, now),
  );
  const bookingsInOrder = [...remainingBookings.sortBy((_booking, id) => id).values()];
  const uses = bookingsInOrder.flatMap((booking) => {
    if (!booking.bill) return [];
    const baselines = baselineCosts(asset, booking);
    const use = { ...bookingIds(asset, booking), amount: booking.bill.amount, baselines };
    const isAffected = baselines.some((baseline) => baseline.baselineId === baselineId);
    return isAffected ? [use] : [];
  });
  return uses.slice(0, maxUsesPerAppend).map((use, index) => {
    const hasMore = index === maxUsesPerAppend - 1 && uses.length > maxUsesPerAppend;
    return { type: 'UseComparedAgain', data: { ...use, ...(hasMore && { continuesWith: baselineId }) } };
  });
}
