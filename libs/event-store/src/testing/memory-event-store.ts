import { randomUUID } from 'node:crypto';
import {
  readLeafBody,
  type AssociationId,
  type ClockKind,
  type EventId,
  type StoredEvent,
  type StreamId,
} from '@jointly/kernel';
import { EventIdTaken, LogStopped, RevisionConflict } from '../errors';
import { ChangeSignal, follow } from '../follow';
import {
  type Append,
  type AppendResult,
  type EventFeed,
  type EventStore,
  type FeedBatch,
  type LogIdentity,
  type Position,
  type SequencedEvent,
  type SequenceReader,
} from '../port';
import { record, type RecordedAppend } from '../record';
import type { LogStatus } from '../status';

interface Row {
  readonly position: Position;
  readonly sequence: number;
  readonly stream: StreamId;
  readonly revision: number;
  readonly eventId: EventId;
  /** Stored as text, as on disk, so that a reader can't change what is stored. */
  readonly body: string;
}

/**
 * Keeps the whole log in arrays, for unit tests. It behaves like the other adapters, but nothing is kept after the
 * process ends.
 */
class MemoryEventStore implements EventStore, EventFeed, SequenceReader {
  readonly soleWriter = true;
  readonly identity: LogIdentity;
  private readonly rows: Row[] = [];
  private readonly streams = new Map<StreamId, Row[]>();
  private readonly associations = new Map<AssociationId, Row[]>();
  private readonly byId = new Map<EventId, Row>();
  private readonly bell = new ChangeSignal();
  private readonly closing = new AbortController();

  constructor(clock: ClockKind) {
    this.identity = { logId: randomUUID(), restoreEpoch: 0, clock };
  }

  async append(append: Append): Promise<AppendResult> {
    if (this.closing.signal.aborted) throw new LogStopped('it was closed');
    const recorded = record(append);
    const earlier = this.earlierTry(recorded);
    if (earlier) return { revision: earlier.revision, position: earlier.position, duplicate: true };
    const actual = (this.streams.get(recorded.stream)?.length ?? 0) - 1;
    if (actual !== recorded.expected) throw new RevisionConflict(recorded.stream, recorded.expected, actual);
    if (recorded.eventIds.some((id) => this.byId.has(id))) throw new EventIdTaken(recorded.stream);
    const last = this.insert(recorded);
    this.bell.notify();
    return { revision: last.revision, position: last.position, duplicate: false };
  }

  findEvent(id: EventId): StoredEvent | undefined {
    const row = this.byId.get(id);
    return row && readLeafBody(row.body);
  }

  async *readStream(stream: StreamId, from = 0, to = Infinity): AsyncGenerator<readonly StoredEvent[]> {
    const rows = (this.streams.get(stream) ?? []).slice(from, to + 1);
    if (rows.length > 0) yield rows.map(({ body }) => readLeafBody(body));
  }

  async *readAssociation(association: AssociationId, fromSequence = 1): AsyncGenerator<readonly SequencedEvent[]> {
    const rows = (this.associations.get(association) ?? []).slice(fromSequence - 1);
    if (rows.length > 0) yield rows.map(toSequencedEvent);
  }

  async head(): Promise<Position> {
    return BigInt(this.rows.length);
  }

  status(): LogStatus {
    return { state: 'running', progressAt: Date.now(), failedAttempts: 0 };
  }

  async eventAt(position: Position): Promise<EventId | undefined> {
    return this.rows[Number(position) - 1]?.eventId;
  }

  subscribe({ signal, ...options }: Parameters<EventFeed['subscribe']>[0]): AsyncIterable<FeedBatch> {
    const untilClosed = AbortSignal.any([signal, this.closing.signal]);
    return follow(
      { read: (after, limit) => this.batch(after, limit), bell: this.bell },
      { ...options, signal: untilClosed },
    );
  }

  async close(): Promise<void> {
    this.closing.abort();
  }

  /** Finds the last row of an earlier append of the same events, in the same order. */
  private earlierTry({ stream, eventIds }: RecordedAppend): Row | undefined {
    const first = this.byId.get(eventIds[0]!);
    if (first?.stream !== stream) return undefined;
    const rows = this.streams.get(stream)!.slice(first.revision, first.revision + eventIds.length);
    const same = eventIds.every((id, index) => rows[index]?.eventId === id);
    return same ? rows.at(-1) : undefined;
  }

  private insert({ stream, association, eventIds, bodies }: RecordedAppend): Row {
    const streamRows = getOrCreateList(this.streams, stream);
    const associationRows = getOrCreateList(this.associations, association);
    bodies.forEach((body, index) => {
      const row: Row = {
        position: BigInt(this.rows.length + 1),
        sequence: associationRows.length + 1,
        stream,
        revision: streamRows.length,
        eventId: eventIds[index]!,
        body,
      };
      for (const list of [this.rows, streamRows, associationRows]) list.push(row);
      this.byId.set(row.eventId, row);
    });
    return streamRows.at(-1)!;
  }

  private batch(after: Position, limit: number): FeedBatch {
    const events = this.rows.slice(Number(after), Number(after) + limit).map(toSequencedEvent);
    const through = events.at(-1)?.position ?? after;
    return { events, through, caughtUp: through >= BigInt(this.rows.length) };
  }
}

const toSequencedEvent = ({ body, sequence, position }: Row): SequencedEvent => ({
  ...readLeafBody(body),
  sequence,
  position,
});

function getOrCreateList<Key>(map: Map<Key, Row[]>, key: Key): Row[] {
  const list = map.get(key) ?? [];
  map.set(key, list);
  return list;
}

/** Opens a log that exists as long as the process. One object is both store and feed. */
export const openMemoryEventStore = ({ clock = 'controlled' }: { clock?: ClockKind } = {}): EventStore &
  EventFeed &
  SequenceReader => new MemoryEventStore(clock);
