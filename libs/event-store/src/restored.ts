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

// After the log was restored from a backup, the events since that backup are lost. This file records the restore as the
// event `LogRestored`. Each association has a stream for such events, its "log stream".

/** An association of a restored log, with the revision of the last event in its log stream. */
export interface LogRevision {
  readonly association: AssociationId;
  readonly revision: number;
}

/**
 * Builds the append that records in an association that the log was restored. Every association gets one, because
 * nobody knows which of them lost events. Without the event, new events would soon hide that the log had shrunk.
 * @param lastRecordedAt the time of the log's last event
 */
export function restoredNotice(
  { association, revision }: LogRevision,
  log: LogIdentity,
  lastRecordedAt: Instant,
): Append {
  const stream = logStream(association);
  // No command caused this event, so it is recorded like a deadline that passed.
  const deadline = 'restored';
  const eventId = deadlineEventId(stream, deadline, String(log.restoreEpoch));
  // In a demonstration or a test, the time of the log is not the real time.
  const recordedAt = log.clock === 'wall' ? latest(instant(Date.now()), lastRecordedAt) : lastRecordedAt;
  const { type, version: schemaVersion } = LogRestored;
  const event: StoredEvent = {
    eventId,
    stream,
    association,
    revision: revision + 1,
    type,
    schemaVersion,
    occurredAt: recordedAt,
    recordedAt,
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
  /** Each association, with the revision of its log stream. */
  const revisions = new Map<AssociationId, number>();
  let lastRecordedAt: Instant | undefined;
  for await (const { events, through } of upToHead(log, 0n)) {
    for (const { association, stream, revision, recordedAt } of events) {
      if (stream === logStream(association)) revisions.set(association, revision);
      else if (!revisions.has(association)) revisions.set(association, noStream);
      lastRecordedAt = latest(recordedAt, lastRecordedAt ?? recordedAt);
    }
    onProgress?.(through);
  }
  if (lastRecordedAt === undefined) return; // the log is empty
  for (const [association, revision] of revisions)
    await log.append(restoredNotice({ association, revision }, log.identity, lastRecordedAt));
}
