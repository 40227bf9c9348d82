// A billed use is compared with baselines, such as a hire rate, to measure its saving. When a baseline is corrected,
// its uses are compared again. Their bills stay as they are.
import { pick } from 'es-toolkit';
import type { Instant } from '@jointly/kernel';
import type { SharedAssetEvent } from '../events';
import type { Asset } from '../state/asset';
import { bookingIds } from '../state/bookings';
import { isCorrectable } from '../state/old-bookings';
import { baselineCosts } from './billing';

/** One append has room for this many comparisons. */
const maxUsesPerAppend = 400;

/** Lists the billed uses that are compared with a baseline and can still be corrected, in the order of their ids. */
export function listComparedUses(asset: Asset, baselineId: string, now: Instant) {
  const bookingsInOrder = [...asset.bookings.sortBy((_booking, id) => id).values()];
  return bookingsInOrder.flatMap((booking) => {
    if (!booking.bill || !isCorrectable(booking, now)) return [];
    const baselines = baselineCosts(asset, booking);
    const use = { ...bookingIds(asset, booking), ...pick(booking.bill, ['amount', 'tax']), baselines };
    return baselines.some((baseline) => baseline.baselineId === baselineId) ? [use] : [];
  });
}

/**
 * Returns the events that compare uses with the corrected baseline, in the order of their ids and beginning
 * after `afterBookingId`. If not all fit into one append, the last event has `continuesWith`, and a process then sends
 * a command for the rest.
 */
export function comparedAgainEvents(
  asset: Asset,
  { baselineId, afterBookingId = '' }: { readonly baselineId: string; readonly afterBookingId?: string },
  now: Instant,
): SharedAssetEvent[] {
  const uses = listComparedUses(asset, baselineId, now).filter(({ bookingId }) => bookingId > afterBookingId);
  return uses.slice(0, maxUsesPerAppend).map((use, index) => {
    const hasMore = index === maxUsesPerAppend - 1 && uses.length > maxUsesPerAppend;
    return { type: 'UseComparedAgain', data: { ...use, ...(hasMore && { continuesWith: baselineId }) } };
  });
}
