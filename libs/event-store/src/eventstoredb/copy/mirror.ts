import type { StoredEvent } from '@jointly/kernel';
import { leafBody, orThrow, type AssociationId, type EventId, type StreamId } from '@jointly/kernel/without-schemas';
import { withLeaf, hashLeaf, type Frontier } from '@jointly/merkle';
import type { Statement } from '@jointly/sqlite';
import type { Position } from '../../port';
import { openForWriting } from '../../sqlite/log-file';
import { StoredTrees } from '../../sqlite/stored-trees';
import type { ExpectedEvent } from './acknowledged';
import { CopiedEvents } from './copied-events';
import { CopyDamaged, CopyNotWritten, FeedSkipped } from '../errors';
import type { WirePosition } from './feed';

/** An event with its position in the server's log. */
export interface PlacedEvent {
  readonly event: StoredEvent;
  readonly position: Position;
}

/** The hash trees of the associations that a transaction writes to, as they are after its events so far. */
type Trees = Map<AssociationId, Frontier>;

/**
 * A local copy of the log on EventStoreDB, in the SQLite format of the embedded log. Local readers read from it. The
 * copy numbers the events of each association and builds the association's hash tree. Numbers and trees follow only
 * from the order of the server's log, so they are the same in every copy. A missing copy is made again from the server.
 */
export class Mirror extends CopiedEvents {
  private readonly insert: Statement<[Position, AssociationId, number, StreamId, number, EventId, Uint8Array, string]>;
  private readonly lastRevision: Statement<[StreamId], number>;
  private readonly idAt: Statement<[Position], EventId>;
  private readonly storedTrees: StoredTrees;
  private readonly loadCheckpoint: Statement<[], { commit: string; prepare: string }>;
  private readonly saveCheckpoint: Statement<[string, string]>;
  private readonly inTransaction;

  constructor(directory: string) {
    const db = openForWriting(directory);
    super(db);
    // A power cut may undo the last commits together with their checkpoint. This loses nothing, since the server holds
    // the events.
    db.pragma('synchronous = NORMAL');
    db.exec(
      'CREATE TABLE IF NOT EXISTS checkpoint (id INTEGER PRIMARY KEY, "commit" TEXT NOT NULL, prepare TEXT NOT NULL)',
    );
    this.insert = db.prepare(
      `INSERT INTO events (position, association, sequence, stream, revision, event_id, leaf, body)
       VALUES (?, ?, ?, ?, ?, ?, ?, ?)`,
    );
    this.lastRevision = db
      .prepare<[StreamId], number>('SELECT coalesce(max(revision), -1) FROM events WHERE stream = ?')
      .pluck();
    this.idAt = db.prepare<[Position], EventId>('SELECT event_id FROM events WHERE position = ?').pluck();
    this.storedTrees = new StoredTrees(db);
    this.loadCheckpoint = db.prepare('SELECT "commit", prepare FROM checkpoint');
    this.saveCheckpoint = db.prepare('INSERT OR REPLACE INTO checkpoint VALUES (1, ?, ?)');
    this.inTransaction = db.transaction((...write: Parameters<Mirror['write']>) => this.writeAll(...write));
  }

  /** The position up to which the server's log has been read. It is never before the head. */
  get checkpoint(): WirePosition | undefined {
    const row = this.loadCheckpoint.get();
    return row && { commit: BigInt(row.commit), prepare: BigInt(row.prepare) };
  }

  /** The ids of the events from a position on, by position. */
  eventsFrom(position: Position): Map<Position, EventId> {
    const rows = this.db
      .prepare<[Position], [number, EventId]>('SELECT position, event_id FROM events WHERE position >= ?')
      .raw()
      .all(position);
    return new Map(rows.map(([eventPosition, id]) => [BigInt(eventPosition), id]));
  }

  /**
   * Writes all events and the checkpoint, or nothing. Events that the copy already holds are skipped.
   * @param through the position in the server's log up to which these events were read
   * @param expectedEvents events that the server has confirmed to this process; the copy must hold them afterwards
   * @throws FeedSkipped when an event is missing; CopyDamaged, CopyNotWritten
   */
  write(events: readonly PlacedEvent[], through: WirePosition, expectedEvents: readonly ExpectedEvent[]): void {
    try {
      this.inTransaction.immediate(events, through, expectedEvents);
    } catch (error) {
      throw (error as Error).name === 'SqliteError' ? new CopyNotWritten(error as Error) : error;
    }
  }

  /**
   * Checks that the copy holds these events.
   * @param head the position of the copy's last event. A missing event after it can still be fetched. A missing event
   * before it means damage, since the later events have their sequence numbers already.
   * @throws FeedSkipped, CopyDamaged when an expected event is missing
   */
  checkContains(expectedEvents: readonly ExpectedEvent[], head: Position): void {
    for (const { stream, revision, position } of expectedEvents) {
      const nextRevision = this.readNextRevision(stream);
      const isInCopy = revision < nextRevision;
      if (isInCopy) continue;
      if (position < head) throw new CopyDamaged(`it lacks revision ${nextRevision} of ${stream}`);
      const noDeliveredRevision = undefined;
      throw new FeedSkipped(stream, nextRevision, noDeliveredRevision);
    }
  }

  /** Moves the checkpoint back to the last event, so that everything after it is read again. */
  moveCheckpointBack(): void {
    const { head } = this;
    this.db.transaction(() => {
      this.db.exec('DELETE FROM checkpoint');
      if (head > 0n) this.saveCheckpoint.run(String(head), String(head));
    })();
  }

  /** Removes the log's id from the copy, so that the copy is replaced when it is next opened. */
  markDamaged(): void {
    this.db.exec("UPDATE meta SET log_id = 'damaged'");
  }

  close(): void {
    this.db.close();
  }

  private writeAll(
    events: readonly PlacedEvent[],
    through: WirePosition,
    expectedEvents: readonly ExpectedEvent[],
  ): void {
    const trees: Trees = new Map();
    const headBefore = this.head;
    let head = headBefore;
    for (const placedEvent of events) {
      if (placedEvent.position <= head) {
        this.checkSameEvent(placedEvent);
        continue;
      }
      this.writeOne(placedEvent, trees);
      head = placedEvent.position;
    }
    this.storedTrees.save(trees);
    this.checkContains(expectedEvents, headBefore);
    const { checkpoint } = this;
    const hasReadFurther = checkpoint === undefined || through.commit > checkpoint.commit;
    if (hasReadFurther) this.saveCheckpoint.run(String(through.commit), String(through.prepare));
  }

  private readNextRevision(stream: StreamId): number {
    return orThrow(this.lastRevision.get(stream), 'the revision of a stream') + 1;
  }

  private checkSameEvent({ event, position }: PlacedEvent): void {
    if (this.idAt.get(position) !== event.eventId)
      throw new CopyDamaged(`the server has another event at revision ${event.revision} of ${event.stream}`);
  }

  private writeOne({ event, position }: PlacedEvent, trees: Trees): void {
    const { association, stream, revision, eventId } = event;
    const nextRevision = this.readNextRevision(stream);
    if (revision !== nextRevision) throw new FeedSkipped(stream, nextRevision, revision);
    const body = leafBody(event);
    const leaf = hashLeaf(body);
    const tree = withLeaf(trees.get(association) ?? this.storedTrees.of(association), leaf);
    trees.set(association, tree);
    this.insert.run(position, association, tree.size, stream, revision, eventId, leaf, body);
  }
}
