// Checks bills for the use of shared assets.
import type { SharedAssetEvent } from '@jointly/domain';
import type { Invariant } from './check';

/**
 * Checks that no use of an asset is billed twice, and that no two uses are billed from the same meter reading. A meter
 * only rises, so two uses that start at the same reading would pay for the same consumption.
 */
export function billedOnce(): Invariant<SharedAssetEvent> {
  // A "use" identifies one booking of an asset. Its "start" identifies the meter reading at which it began.
  const bookingIdsByStart = new Map<string, string>();
  const startsByUse = new Map<string, string>();
  return ({ type, stream, data }) => {
    if (type !== 'UsageBilled') return [];
    const { bookingId, interval, replaces } = data;
    const use = `${stream} ${bookingId}`;
    // A corrected bill names the bill that it `replaces`. The start that was noted for the earlier bill is forgotten.
    const earlierStart = startsByUse.get(use);
    const isBilledTwice = earlierStart !== undefined && replaces === undefined;
    if (earlierStart !== undefined) bookingIdsByStart.delete(earlierStart);
    // A use without a meter or without consumption can't overlap with another one. Its own key serves as its start.
    const hasConsumption = interval && interval.from !== interval.to;
    const start = hasConsumption ? `${stream} ${interval.from}` : use;
    const otherBookingId = bookingIdsByStart.get(start);
    bookingIdsByStart.set(start, bookingId);
    startsByUse.set(use, start);
    const faults: string[] = [];
    if (isBilledTwice) faults.push(`${bookingId} was billed before`);
    if (otherBookingId !== undefined) faults.push(`${otherBookingId} was billed from the same meter reading`);
    return faults;
  };
}
