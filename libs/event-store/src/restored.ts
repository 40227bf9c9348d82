import { randomBytes } from 'node:crypto';
import {
  deadlineEventId,
  instant,
  latest,
  LogRestored,
  logStream,
  systemActor,
  type AssociationId,
  type Instant,
  type StoredEvent,
} from '@jointly/kernel';
import { upToHead } from './follow';
import { noStream, type Append, type EventFeed, type EventStore, type LogIdentity, type Position } from './port';

/** An association of a restored log, with the revision of the last event in its log stream. */
export interface LogRevision {
  readonly association: AssociationId;
  readonly revision: number;
}

/**
 * The event that records in an association that the log was restored. Every association gets one: nobody knows which of
 * them lost events, and once the log's hash tree has grown to its old size again, the loss can't be seen in it.
 * @param lastAt the time of the log's last event
 */
export function restoredNotice({ association, revision }: LogRevision, log: LogIdentity, lastAt: Instant): Append {
  const stream = logStream(association);
  // No command caused this event, so it is recorded like a deadline that passed.
  const deadline = 'restored';
  const eventId = deadlineEventId(stream, deadline, String(log.restoreEpoch));
  // In a demonstration or a test, the time of the log is not the real time.
  const at = log.clock === 'wall' ? latest(instant(Date.now()), lastAt) : lastAt;
  const { type, version: schemaVersion } = LogRestored;
  const event: StoredEvent = {
    eventId,
    stream,
    association,
    revision: revision + 1,
    type,
    schemaVersion,
    occurredAt: at,
    recordedAt: at,
    data: { epoch: log.restoreEpoch },
    metadata: {
      actor: systemActor,
      authority: [],
      deadline,
      correlationId: eventId,
      causationId: eventId,
      clock: log.clock,
      salt: randomBytes(16).toString('base64url'),
    },
  };
  return { stream, expected: revision, events: [event] };
}

/**
 * Records the restore in every association, for a log on EventStoreDB, which is restored with that server's own tools.
 * Reads the whole log to find the associations.
 */
export async function announceRestore(
  log: EventStore & EventFeed,
  onProgress?: (position: Position) => void,
): Promise<void> {
  const revisions = new Map<AssociationId, number>();
  let lastAt: Instant | undefined;
  for await (const { events, through } of upToHead(log, 0n)) {
    for (const { association, stream, revision, recordedAt } of events) {
      const known = revisions.get(association) ?? noStream;
      revisions.set(association, stream === logStream(association) ? revision : known);
      lastAt = latest(recordedAt, lastAt ?? recordedAt);
    }
    onProgress?.(through);
  }
  for (const [association, revision] of revisions)
    await log.append(restoredNotice({ association, revision }, log.identity, lastAt!));
}
