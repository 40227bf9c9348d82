import type { EventStore } from '@jointly/event-store';
import { associationStream, LinkIdentity } from '@jointly/domain';
import {
  deadlineEventId,
  eventId,
  type CommandId,
  type DomainEvent,
  type Instant,
  type JsonObject,
  type StoredEvent,
  type StreamId,
} from '@jointly/kernel';
import { association, coordinator, second, start, type HistoryEntry } from './history';

/** Writes a history as the executor would have, stream by stream as it comes. Returns the number of events. */
export async function write(store: EventStore, history: Iterable<HistoryEntry>): Promise<number> {
  const revisions = new Map<StreamId, number>();
  let count = 0;
  const pending: Promise<unknown>[] = [];
  for (const [stream, event, at = start] of history) {
    const revision = revisions.get(stream) ?? 0;
    revisions.set(stream, revision + 1);
    pending.push(store.append({ stream, expected: revision - 1, events: [stored(stream, revision, event, at)] }));
    count++;
    if (pending.length === 1000) await Promise.all(pending.splice(0));
  }
  await Promise.all(pending);
  return count;
}

const founding = associationStream(association);

function stored(
  stream: StreamId,
  revision: number,
  { type, data }: DomainEvent<string, object>,
  at: Instant,
): StoredEvent {
  const commandId = deadlineEventId(stream, `${type} ${revision}`, at) as string as CommandId;
  const id = eventId(commandId, 0);
  const metadata = {
    actor: /Verified|Approved|Inspected|Posted/.test(type) ? second : coordinator,
    authority: revision === 0 && stream === founding ? [] : [{ stream: founding, revision: 0 }],
    commandFingerprint: 'q1w2e3r4t5y6u7i8o9p0a1s2d3f4g5h6j7k8l9z0x1c',
    // Read models only need a known command. An audit would refuse these events.
    command: LinkIdentity.type,
    commandId,
    correlationId: commandId,
    causationId: commandId,
    clock: 'controlled',
    salt: 'AAECAwQFBgcICQoLDA0ODw',
  } as const;
  const times = { occurredAt: at, recordedAt: at };
  return {
    eventId: id,
    type,
    schemaVersion: 1,
    association,
    stream,
    revision,
    ...times,
    data: data as JsonObject,
    metadata,
  };
}
