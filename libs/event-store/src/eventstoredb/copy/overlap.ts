import type { EventId } from '@jointly/kernel';
import type { Position } from '../../port';
import type { Connection } from '../client/connection';
import { EventsLost } from '../errors';
import type { CopiedEvents } from './copied-events';
import type { Mirror } from './mirror';
import type { RecentEvents } from './recent-events';
import { fromWire, isOurs, requirePosition, type Recorded } from '../client/wire-event';

/**
 * How the end of the local copy of the log relates to the server's log:
 * - `same`: the copy has the server's events up to its checkpoint, the position up to which it has read.
 * - `incomplete`: its events are right, but it may have missed some between its last event and its checkpoint. The
 *   caller must move the checkpoint back, so that this part is read again.
 * - `different`: it has an event that the server lacks, or it lacks one before its last event.
 */
type Overlap = 'same' | 'incomplete' | 'different';

/** Compares the last events of the local copy with those of the server. */
export async function compareWithServer(recentEvents: RecentEvents, copy: Mirror): Promise<Overlap> {
  const overlap = await findOverlap(recentEvents, copy);
  // A new leader may not have shown all its events yet, so the next comparison reads them again.
  if (overlap === 'different') recentEvents.forget();
  return overlap;
}

async function findOverlap(recentEvents: RecentEvents, copy: Mirror): Promise<Overlap> {
  const { head, checkpoint } = copy;
  if (!checkpoint) return 'same';

  // The server's events come with the newest first. If the checkpoint lies between two events, the server can't read
  // from there. The comparison then begins at the copy's last event, its head.
  let serverEvents = await recentEvents.through(checkpoint.commit);
  const isComparedUpToCheckpoint = serverEvents !== undefined;
  serverEvents ??= head > 0n ? await recentEvents.through(head) : [];
  // The server does not have the copy's last event.
  if (!serverEvents) return 'different';

  const serverIds = indexOurEventIds(serverEvents);
  const oldestEvent = serverEvents.at(-1);
  const copyIds = copy.eventsFrom(oldestEvent ? requirePosition(oldestEvent) : 0n);
  const hasOtherEvent = [...copyIds].some(([position, id]) => serverIds.get(position) !== id);
  if (hasOtherEvent) return 'different';

  const missingPositions = [...serverIds.keys()].filter((position) => !copyIds.has(position));
  if (missingPositions.some((position) => position < head)) return 'different';
  return isComparedUpToCheckpoint && missingPositions.length === 0 ? 'same' : 'incomplete';
}

/**
 * Finds the events of the copy that the server no longer has. A restore takes the server's log back to an earlier end.
 * So the lost events are the copy's last ones, and bisection finds the first of them.
 * @returns undefined if the server has the copy's last event
 */
export async function findLostEvents(connection: Connection, copy: CopiedEvents): Promise<EventsLost | undefined> {
  const hasAllUpTo = async (position: Position): Promise<boolean> => {
    const last = copy.lastEventUpTo(position);
    return !last || (await eventIdAt(connection, last.position)) === last.eventId;
  };
  let lastKeptPosition = 0n;
  let firstLostPosition = copy.head;
  if (await hasAllUpTo(firstLostPosition)) return undefined;
  while (firstLostPosition - lastKeptPosition > 1n) {
    const middle = (lastKeptPosition + firstLostPosition) / 2n;
    if (await hasAllUpTo(middle)) lastKeptPosition = middle;
    else firstLostPosition = middle;
  }
  return new EventsLost(copy.eventsAfter(lastKeptPosition));
}

/** Returns the id of our event at this position on the server, if there is one. */
export async function eventIdAt(connection: Connection, position: Position): Promise<EventId | undefined> {
  const event = await connection.readAt(position);
  return event && isOurs(event.streamId) ? fromWire(event).eventId : undefined;
}

function indexOurEventIds(events: readonly Recorded[]): Map<Position, EventId> {
  const ourEvents = events.filter(({ streamId }) => isOurs(streamId));
  return new Map(ourEvents.map((event) => [requirePosition(event), fromWire(event).eventId]));
}
