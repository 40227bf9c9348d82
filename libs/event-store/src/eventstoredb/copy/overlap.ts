import type { EventId } from '@jointly/kernel';
import type { Position } from '../../port';
import type { Connection } from '../client/connection';
import { EventsLost } from '../errors';
import type { Mirror } from './mirror';
import { fromWire, isOurs, type Recorded } from '../client/wire-event';

/** The number of last events that are compared. */
const overlap = 300;

/**
 * Whether the last events of a copy are those of the server. If they are, but the copy missed an event after its last
 * one, the copy's checkpoint is moved back so that this part is read again.
 */
export async function checkOverlap(connection: Connection, copy: Mirror): Promise<boolean> {
  const { head, checkpoint } = copy;
  if (!checkpoint) return true;
  const eventsToCheckpoint = await connection.readThrough(checkpoint.commit, overlap);
  // The checkpoint may lie between two events. Then everything between the head and the checkpoint is read again.
  // `recent` begins with the newest event.
  const recent = eventsToCheckpoint ?? (head > 0n ? await connection.readThrough(head, overlap) : []);
  // The server does not have the copy's last event.
  if (!recent) return false;
  const serverIds = idsOf(recent);
  const copyIds = copy.eventsFrom(recent.at(-1)?.position!.commit ?? 0n);
  if ([...copyIds].some(([position, id]) => serverIds.get(position) !== id)) return false;
  const missing = [...serverIds.keys()].filter((position) => !copyIds.has(position));
  if (missing.some((position) => position < head)) return false;
  if (!eventsToCheckpoint || missing.length > 0) copy.moveCheckpointBack();
  return true;
}

/**
 * Finds the events of a copy that the server no longer has. A restore takes the log back to an earlier end, so these are
 * the copy's last events, and the first of them is found by bisection.
 * @returns undefined if the server has the copy's last event
 */
export async function lossOf(connection: Connection, copy: Mirror): Promise<EventsLost | undefined> {
  const hasAllUpTo = async (position: Position): Promise<boolean> => {
    const last = copy.lastEventUpTo(position);
    if (!last) return true;
    const event = await connection.readAt(last.position);
    return event !== undefined && isOurs(event.streamId) && fromWire(event).eventId === last.eventId;
  };
  let kept = 0n;
  let lost = copy.head;
  if (await hasAllUpTo(lost)) return undefined;
  while (lost - kept > 1n) {
    const middle = (kept + lost) / 2n;
    if (await hasAllUpTo(middle)) kept = middle;
    else lost = middle;
  }
  return new EventsLost(copy.eventsAfter(kept));
}

function idsOf(events: readonly Recorded[]): Map<Position, EventId> {
  const ours = events.filter(({ streamId }) => isOurs(streamId));
  return new Map(ours.map((event) => [event.position!.commit, fromWire(event).eventId]));
}
