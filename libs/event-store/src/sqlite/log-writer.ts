import type { AssociationId, EventId, StreamId } from '@jointly/kernel';
import { orThrow } from '@jointly/kernel/without-schemas';
import { withLeaf, hashLeaf, type Frontier } from '@jointly/merkle';
import type { Database, Statement } from '@jointly/sqlite';
import { noStream } from '../port';
import type { RecordedAppend } from '../record';
import { isSqliteError } from './log-file';
import { StoredTrees } from './stored-trees';

/** The result of one append. It is plain data, since it is sent between threads. */
export type Outcome =
  | { readonly is: 'written' | 'duplicate'; readonly revision: number; readonly position: number }
  | { readonly is: 'conflict'; readonly actual: number }
  | { readonly is: 'idTaken' };

/** The hash trees of the associations that a group of appends writes to, as they are after the appends so far. */
type Trees = Map<AssociationId, Frontier>;

/** Where a stored event is in the log. */
interface Place {
  readonly position: number;
  readonly stream: StreamId;
  readonly revision: number;
}

/**
 * Writes groups of appends. Revisions, sequence numbers and trees are read from the database within the transaction and
 * kept nowhere else, so that nothing has to be corrected after a failed commit.
 */
export class LogWriter {
  private readonly insert: Statement<[AssociationId, number, StreamId, number, EventId, Uint8Array, string]>;
  private readonly lastRevision: Statement<[StreamId], number>;
  private readonly placeOf: Statement<[EventId], Place>;
  private readonly storedTrees: StoredTrees;
  private readonly inTransaction;
  private readonly inSavepoint;

  constructor(private readonly db: Database) {
    this.insert = db.prepare(
      'INSERT INTO events (association, sequence, stream, revision, event_id, leaf, body) VALUES (?, ?, ?, ?, ?, ?, ?)',
    );
    this.lastRevision = db
      .prepare<[StreamId], number>(`SELECT coalesce(max(revision), ${noStream}) FROM events WHERE stream = ?`)
      .pluck();
    this.placeOf = db.prepare('SELECT position, stream, revision FROM events WHERE event_id = ?');
    this.storedTrees = new StoredTrees(db);
    this.inTransaction = db.transaction((group: readonly RecordedAppend[]) => this.writeGroup(group));
    this.inSavepoint = db.transaction((append: RecordedAppend, tree: Frontier) => this.insertAll(append, tree));
  }

  /**
   * Writes all appends in one transaction, with a savepoint for each, so that one conflict does not affect the others.
   * When it returns, everything is on disk.
   * @throws SqliteError when the whole transaction failed
   */
  write(group: readonly RecordedAppend[]): Outcome[] {
    return this.inTransaction.immediate(group);
  }

  /** Makes a durable write that changes nothing. It throws if the disk would not accept an event. */
  touch(): void {
    this.db.exec('UPDATE meta SET log_id = log_id');
  }

  private writeGroup(group: readonly RecordedAppend[]): Outcome[] {
    const trees: Trees = new Map();
    const outcomes = group.map((append) => this.writeOne(append, trees));
    this.storedTrees.save(trees);
    return outcomes;
  }

  private writeOne(append: RecordedAppend, trees: Trees): Outcome {
    const actualRevision = orThrow(this.lastRevision.get(append.stream), 'the revision of a stream');
    if (actualRevision !== append.expected)
      return this.findDuplicate(append) ?? { is: 'conflict', actual: actualRevision };
    const tree = trees.get(append.association) ?? this.storedTrees.of(append.association);
    try {
      const { position, tree: grownTree } = this.inSavepoint(append, tree);
      trees.set(append.association, grownTree);
      return { is: 'written', revision: actualRevision + append.bodies.length, position };
    } catch (error) {
      // Revisions, sequence numbers and event ids must be unique. This method has ensured the first two, so a violation
      // means that an event id exists already.
      if (isSqliteError(error, 'SQLITE_CONSTRAINT_UNIQUE')) return this.findDuplicate(append) ?? { is: 'idTaken' };
      throw error;
    }
  }

  /** Inserts the events of one append. Returns the last event's position, and the hash tree with the new events. */
  private insertAll(append: RecordedAppend, tree: Frontier): { position: number; tree: Frontier } {
    const { association, stream, expected, eventIds, bodies } = append;
    let position = 0;
    for (const [index, body] of bodies.entries()) {
      const leaf = hashLeaf(body);
      tree = withLeaf(tree, leaf);
      const revision = expected + 1 + index;
      const eventId = orThrow(eventIds[index], 'the id of an event');
      const row = this.insert.run(association, tree.size, stream, revision, eventId, leaf, body);
      position = Number(row.lastInsertRowid);
    }
    return { position, tree };
  }

  /** Recognises a repeated append: the stream holds all its events already, one after the other. */
  private findDuplicate({ stream, eventIds }: RecordedAppend): Outcome | undefined {
    const places = eventIds.map((id) => this.placeOf.get(id));
    const first = places[0];
    const last = places.at(-1);
    if (!first || !last) return undefined;
    const areInOrder = places.every(
      (place, index) => place?.stream === stream && place.revision === first.revision + index,
    );
    return areInOrder ? { is: 'duplicate', revision: last.revision, position: last.position } : undefined;
  }
}
