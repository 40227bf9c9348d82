import type { ClockKind, EventId, KeyPage, KeyRecord, StreamId } from '@jointly/kernel';
import type { LogIdentity, Position } from '../port';
import type { LogStatus } from '../status';
import type { TypesRecord } from './agreed-types';

// The messages between the main thread and the thread that runs the EventStoreDB client. That thread also has the
// "follower", which keeps a local copy of the log up to date. "Keys" are the encryption keys for personal data.

/** The options with which the client's thread is started. */
export interface ClientStart {
  readonly url: string;
  /** The prefix of the log's streams on the server. */
  readonly namespace: string;
  /** The milliseconds that one call to the server may take. */
  readonly callTimeout: number;
  /** The milliseconds of silence after which the follower checks whether it misses events. */
  readonly quiet: number;
  /** The event types that this server can read, such as `DemandRegistered.v1`. */
  readonly eventTypes: readonly string[] | undefined;
}

export interface WireAppend {
  readonly stream: StreamId;
  /** The revision of the stream's last event before the append; -1 for a new stream. */
  readonly expected: number;
  readonly bodies: readonly string[];
}

export type AppendAnswer =
  | { readonly is: 'written'; readonly revision: number; readonly position: Position }
  | { readonly is: 'wrong version'; readonly actual: number };

/** The calls that the client's thread accepts. All parameters and answers are plain data. */
export interface Calls {
  /** Returns the identity of the log. Without a clock, no new log is created. */
  identify(clock: ClockKind | undefined): Promise<LogIdentity | undefined>;
  /** Records that the log was restored from a backup, and returns the log's identity with its new `restoreEpoch`. */
  markRestored(): Promise<LogIdentity | undefined>;
  /**
   * Whether the copy holds what the server holds. Called before anybody keeps the copy up to date. Fails as `lost` if
   * only the copy has some events.
   */
  check(directory: string): Promise<boolean>;
  /**
   * Begins to keep the copy in `directory` up to date, and to announce new events. `before` is the last status that an
   * earlier thread reported.
   */
  follow(directory: string, logId: string, before: LogStatus): Promise<void>;
  append(append: WireAppend): Promise<AppendAnswer>;
  /**
   * Called when the answer to an append was lost, but its event was found on the server. Notes that the copy must get
   * this event, and returns the log's end.
   */
  found(stream: StreamId, revision: number): Promise<Position>;
  /** Returns the events' bodies as text, which is faster to send between threads than objects. */
  readStream(stream: StreamId, from: number, count: number): Promise<readonly string[]>;
  head(): Promise<Position>;
  /** The number of pages that were read in search of the head. */
  searchedPages(): Promise<number>;
  eventAt(position: Position): Promise<EventId | undefined>;
  /** Returns the milliseconds by which this machine's clock is ahead of the server's; negative if it is behind. */
  clockAhead(): Promise<number>;
  readKeys(from: number): Promise<KeyPage>;
  /** Writes keys from the record number `next` on. Returns false if another server has written this record. */
  appendKeys(next: number, keys: readonly KeyRecord[]): Promise<boolean>;
  readTypes(from: number): Promise<readonly TypesRecord[]>;
  /** Writes the record number `next`. Returns false if another server has written it. */
  appendTypes(next: number, record: TypesRecord): Promise<boolean>;
  /** Returns the name of the marker file in the storage for uploaded papers. The first proposed name is stored. */
  markOfPapers(proposed?: string): Promise<string | undefined>;
  /** Answers the thread's message `{ keys }`. @param fault why the main thread could not store the keys */
  keysTaken(fault: string | undefined): Promise<void>;
  close(): Promise<void>;
}

export type CallName = keyof Calls;

export interface ToClient {
  readonly id: number;
  readonly call: CallName;
  readonly values: readonly unknown[];
}

/**
 * Why a call failed. It can be repeated if it is `unanswered` or `denied`. It can't if it was `refused`, or if the server
 * has `lost` events.
 */
export type FaultKind = 'unanswered' | 'denied' | 'refused' | 'lost';

export type FromClient =
  /** The thread has loaded its code and accepts calls. */
  | 'up'
  /** The call with this id takes long, and the thread is still working on it. */
  | { readonly worksOn: number }
  | { readonly id: number; readonly answer: unknown }
  | { readonly id: number; readonly fault: string; readonly kind: FaultKind }
  /** Keys of events that follow in the feed. The copy gets these events once `keysTaken` is called. */
  | { readonly keys: readonly KeyRecord[] }
  /** A fault that had stopped the follower is over. */
  | { readonly mended: string }
  | { readonly status: LogStatus };
