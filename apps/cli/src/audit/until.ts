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

/** Says which moment `--to` stands for. A date alone is easily taken for the end of its day. */
export function describeUntil(to: string | undefined): string {
  if (to === undefined) return 'As recorded until the last event of this log.';
  if (/^\d+$/.test(to)) return `As recorded up to event ${to}.`;
  const end = parseTime(to);
  if (!/^\d{4}-\d\d-\d\d$/.test(to)) return `As recorded until ${end}.`;
  return `As recorded until ${to} began in UTC, so nothing of that day counts. \`jointly audit figures --on ${to}\` shows its end.`;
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
