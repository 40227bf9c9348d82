// Checks bills for the use of shared assets.
import type { Invariant } from './check';

interface Billed {
  readonly bookingId: string;
  /** The readings of the meter at the begin and the end of the use; absent if the asset has no meter. */
  readonly interval?: { readonly from: string; readonly to: string };
}

/** Checks that no two uses with consumption begin at the same meter reading, since a meter only rises. */
export function billedOnce(): Invariant {
  const usesByBegin = new Map<string, string>();
  const beginsByUse = new Map<string, string>();
  return ({ type, stream, data }) => {
    if (type !== 'UsageBilled') return [];
    const { bookingId, interval } = data as unknown as Billed;
    const use = `${stream} ${bookingId}`;
    // A corrected bill replaces the begin that was noted with the first one.
    const earlierBegin = beginsByUse.get(use);
    const isCorrection = data['replaces'] !== undefined;
    const isBilledTwice = earlierBegin !== undefined && !isCorrection;
    if (earlierBegin !== undefined) usesByBegin.delete(earlierBegin);
    // A use without consumption can't overlap with another one, so it gets a begin of its own.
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
