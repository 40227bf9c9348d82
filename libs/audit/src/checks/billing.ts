// Checks bills for the use of shared assets.
import type { SharedAssetEvent } from '@jointly/domain';
import type { Invariant } from './check';

/** Checks that no two uses with consumption begin at the same meter reading, since a meter only rises. */
export function billedOnce(): Invariant<SharedAssetEvent> {
  // The "begin" of a use is its asset with the meter reading at which it started.
  const usesByBegin = new Map<string, string>();
  const beginsByUse = new Map<string, string>();
  return ({ type, stream, data }) => {
    if (type !== 'UsageBilled') return [];
    const { bookingId, interval, replaces } = data;
    const use = `${stream} ${bookingId}`;
    // A corrected bill replaces the begin that was noted with the first one.
    const earlierBegin = beginsByUse.get(use);
    const isBilledTwice = earlierBegin !== undefined && replaces === undefined;
    if (earlierBegin !== undefined) usesByBegin.delete(earlierBegin);
    // A use without a meter or without consumption can't overlap with another one, so it gets a begin of its own.
    const begin = interval && interval.from !== interval.to ? `${stream} ${interval.from}` : use;
    const otherBookingId = usesByBegin.get(begin);
    usesByBegin.set(begin, bookingId);
    beginsByUse.set(use, begin);
    return [
      ...(isBilledTwice ? [`${bookingId} was billed before`] : []),
      ...(otherBookingId === undefined ? [] : [`${otherBookingId} was billed from the same meter reading`]),
    ];
  };
}
