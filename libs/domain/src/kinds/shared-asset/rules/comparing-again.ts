// Compares billed uses with a corrected hire price.
import type { Instant } from '@jointly/kernel';
import type { SharedAssetEvent } from '../events';
import type { Asset } from '../state/asset';
import { bookingIds } from '../state/bookings';
import { isRecentBooking } from '../state/old-bookings';
import { baselineCosts } from './billing';

/** One append has room for this many comparisons. */
const mostAtOnce = 400;

/**
 * Compares the next uses, in the order of their ids. If more remain, the last event says so, and a process asks for
 * them. Uses that are no longer kept stay as they are.
 */
export function comparedAgainEvents(
  asset: Asset,
  { baselineId, afterBookingId = '' }: { readonly baselineId: string; readonly afterBookingId?: string },
  now: Instant,
): SharedAssetEvent[] {
  const remaining = asset.bookings.filter((booking, id) => id > afterBookingId && isRecentBooking(booking, now));
  const uses = [...remaining.sortBy((_booking, id) => id).values()].flatMap((booking) => {
    if (!booking.bill) return [];
    const baselines = baselineCosts(asset, booking);
    const use = { ...bookingIds(asset, booking), amount: booking.bill.amount, baselines };
    return baselines.some((rate) => rate.baselineId === baselineId) ? [use] : [];
  });
  return uses.slice(0, mostAtOnce).map((use, index) => {
    const hasMore = index === mostAtOnce - 1 && uses.length > mostAtOnce;
    return { type: 'UseComparedAgain', data: { ...use, ...(hasMore && { continuesWith: baselineId }) } };
  });
}
