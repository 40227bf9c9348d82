import type { AssociationId, EventId, StoredEvent, StreamId } from '@jointly/kernel';
import type { LogStatus } from './status';

/**
 * A place in the whole log, across all associations. Positions may have gaps. A client sees a position only inside a
 * consistency token, which it sends with a query to make sure that it reads its own writes.
 */
export type Position = bigint;

/** The expected revision for a stream that must not exist yet. */
export const noStream = -1;

/** Events for one stream, which are written together or not at all. */
export interface Append {
  readonly stream: StreamId;
  /**
   * The revision of the stream's last event, or `noStream`. It is always exact; there is no value for "any revision".
   */
  readonly expected: number;
  /** Their revisions are `expected + 1 + index`. The caller sets them, since the log's hash tree includes them. */
  readonly events: readonly StoredEvent[];
}

export interface AppendResult {
  /** The revision of the append's last event. */
  readonly revision: number;
  readonly position: Position;
  /** Whether the log already held these very events, because an earlier attempt had succeeded. */
  readonly duplicate: boolean;
}

export interface LogIdentity {
  /** The id is created with the log. A consistency token with another log's id is refused. */
  readonly logId: string;
  /** Grows with each restore from a backup. Positions of different epochs can't be compared. */
  readonly restoreEpoch: number;
  /** `controlled` if a demonstration or a test sets the time. */
  readonly clock: 'wall' | 'controlled';
}

export interface StreamReader {
  /** Returns pages of events in the order of their revisions, or nothing if the stream has no such events. */
  readStream(stream: StreamId, from?: number, to?: number): AsyncIterable<readonly StoredEvent[]>;
}

export interface EventStore extends StreamReader {
  readonly identity: LogIdentity;
  /** Whether nobody else can append while this store is open, so that cached states stay valid. */
  readonly soleWriter: boolean;
  /**
   * Resolves when the events are on disk.
   * @throws RevisionConflict, EventIdTaken, Overloaded, AppendTooLarge, OutcomeUnknown (repeat with the same events)
   */
  append(append: Append): Promise<AppendResult>;
  /**
   * Returns this process's local copy of the log, once the copy has reached the position. Returns undefined if the copy
   * does not get there soon. Only a log on a server has such a copy, which is faster to read than the server.
   */
  copyAt?(position: Position): Promise<StreamReader | undefined>;
  /** The position of the last event on disk; 0 if the log is empty. */
  head(): Promise<Position>;
  status(): LogStatus;
  close(): Promise<void>;
}

/** A store that may find events by their id. Only the embedded log has an index for that. */
export interface IndexedStore extends EventStore {
  findEvent?(id: EventId): StoredEvent | undefined;
}

/**
 * An event with its place: its number in the association, counted from 1 without gaps, and its position in the whole
 * log.
 */
export type SequencedEvent = StoredEvent & { readonly sequence: number; readonly position: Position };

/** `through` is the position up to which the log was read. It may be after the last event. */
export interface FeedBatch {
  readonly events: readonly SequencedEvent[];
  readonly through: Position;
  readonly caughtUp: boolean;
}

/**
 * Delivers all events of all associations in the order of their commits. No event ever appears before a position that
 * was already delivered.
 */
export interface EventFeed {
  readonly identity: LogIdentity;
  head(): Promise<Position>;
  /** The id of the event at `position`, or undefined if there is none. It shows whether the log was restored. */
  eventAt(position: Position): Promise<EventId | undefined>;
  readStream(stream: StreamId, from?: number, to?: number): AsyncIterable<readonly StoredEvent[]>;
  /** Never ends by itself: at the end of the log it waits for more. It ends when `signal` aborts. */
  subscribe(options: { after: Position; signal: AbortSignal; batchSize?: number }): AsyncIterable<FeedBatch>;
  close(): Promise<void>;
}

/** Reads one association's events in sequence order, for the hash tree and for auditors. */
export interface SequenceReader {
  readAssociation(association: AssociationId, fromSequence?: number): AsyncIterable<readonly SequencedEvent[]>;
}
