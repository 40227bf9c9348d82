import type { Entry } from '@jointly/audit';
import { instant, latest, type AssociationId, type Instant } from '@jointly/kernel';
import { Failure } from '@jointly/terminal';

/** Returns a filter for the events up to a sequence number or a time. */
export function filterUntil(to: string | undefined): (entry: Entry) => boolean {
  if (to === undefined) return () => true;
  if (/^\d+$/.test(to)) return ({ sequence }) => sequence <= Number(to);
  const end = parseTime(to);
  // Times are in order only within a stream, so a later event of another stream can have an earlier time. The filter
  // remembers the latest time of each association, and rejects every event once that time has passed the end.
  const latestTimes = new Map<AssociationId, Instant>();
  return ({ place: { association, recordedAt } }) => {
    const latestTime = latest(recordedAt, latestTimes.get(association) ?? recordedAt);
    latestTimes.set(association, latestTime);
    return latestTime <= end;
  };
}

function parseTime(text: string): Instant {
  try {
    return instant(text);
  } catch (error) {
    if (error instanceof RangeError)
      throw new Failure(`--to takes a number of the sequence, or a time. ${error.message}`);
    throw error;
  }
}
