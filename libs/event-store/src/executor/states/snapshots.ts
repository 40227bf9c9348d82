import {
  leafBody,
  type AnyAggregate,
  type JsonValue,
  type Refusal,
  type StoredEvent,
  type StreamId,
} from '@jointly/kernel';
import { hashLeaf } from '@jointly/merkle';
import type { StreamReader } from '../../port';

/**
 * The saved state of a stream at a revision. With it, only the later events have to be folded.
 *
 * A snapshot reveals no more than the log. Its personal fields are encrypted with the same keys, so destroying a key
 * erases them here too. Of the input of commands, it holds only keyed hashes.
 */
export interface StoredSnapshot {
  /** The version of the aggregate's `SnapshotForm`. */
  readonly version: number;
  readonly revision: number;
  /** The hash of the event at `revision`, which is its leaf in the log's hash tree. */
  readonly leaf: string;
  readonly state: JsonValue;
  /** The stream's recent commands, by which repeats are recognised, in the binary form of `PackedCommands`. */
  readonly commands: Buffer;
  /** The refusals of these commands, by the revision of each command's last event. */
  readonly refusals: Readonly<Record<number, Refusal>>;
}

/** Reads the snapshots of streams. */
export interface SnapshotReader {
  read(stream: StreamId): StoredSnapshot | undefined;
  /** Reports that a snapshot could not be written or read. The stream is folded without it. */
  report(stream: StreamId, error: unknown): void;
  close(): void;
}

/** Stores the snapshots of streams. They may be lost at any time, which only costs time. No method throws. */
export interface Snapshots extends SnapshotReader {
  /** Replaces the previous snapshot. */
  write(stream: StreamId, snapshot: StoredSnapshot): void;
}

/** A snapshot that matches the log, with the event at its revision. */
export interface Resumed {
  readonly state: unknown;
  readonly event: StoredEvent;
  readonly snapshot: StoredSnapshot;
}

/**
 * Hashes an event's bytes, to recognise the very event later. Its id is not enough for that: after a restore from a
 * backup, a repeated command or deadline may leave an event with the same id and revision after other events. The hash
 * then differs, since each event is written with a random salt.
 */
export const hashEventLeaf = (event: StoredEvent): string => hashLeaf(leafBody(event)).toString('base64url');

/**
 * Loads the snapshot from which a stream can be continued. Returns undefined if there is none, if it has another
 * version than the aggregate's, or if the log no longer holds the event that it was made at.
 */
export async function resume(
  snapshots: SnapshotReader,
  aggregate: AnyAggregate,
  stream: StreamId,
  log: StreamReader,
): Promise<Resumed | undefined> {
  const form = aggregate.snapshot;
  if (!form) return undefined;
  const snapshot = snapshots.read(stream);
  if (!snapshot || snapshot.version !== form.version) return undefined;
  const event = await readEventAt(log, stream, snapshot.revision);
  if (!event || hashEventLeaf(event) !== snapshot.leaf) return undefined;
  try {
    return { state: form.fromJson(snapshot.state), event, snapshot };
  } catch (error) {
    snapshots.report(stream, error);
    return undefined;
  }
}

async function readEventAt(log: StreamReader, stream: StreamId, revision: number): Promise<StoredEvent | undefined> {
  for await (const [event] of log.readStream(stream, revision, revision)) return event;
  return undefined;
}
