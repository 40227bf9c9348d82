import type { Database } from '@jointly/sqlite';
import { mkdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { openDisposable, removeDatabase, type LogIdentity, type Position } from '@jointly/event-store';
import { OwnershipLost } from '../errors';
import { Folding } from './folding';
import type { PreparedEvent } from './incoming';
import { readStops, saveStop, type Stop } from './stops';
import type { AnyProjection } from '../projection';
import { listIndexes, quote, tableDdl } from '../tables';

/**
 * The position up to which a projection has folded the log, and the event that shows whether the log is still the same.
 */
export interface Checkpoint {
  readonly position: Position;
  /** The last event that was folded or skipped. */
  readonly lastEvent?: { readonly position: Position; readonly id: string };
}

/** Returns the checkpoint after a batch that has these events and covers the log up to `through`. */
export function checkpointAfter(before: Checkpoint, events: readonly PreparedEvent[], through: Position): Checkpoint {
  const last = events.at(-1)?.event;
  if (!last) return { ...before, position: through };
  return { position: through, lastEvent: { position: last.position, id: last.eventId } };
}

interface CheckpointRow {
  position: string;
  event_position: string | null;
  event_id: string | null;
  log_id: string;
  restore_epoch: number;
  error: string | null;
}

// The column `only` ensures that the table has a single row. Positions are stored as text, since JavaScript's numbers
// can't hold all of SQLite's integers.
const checkpointTable = `
  CREATE TABLE checkpoint (
    only INTEGER PRIMARY KEY CHECK (only = 1),
    position TEXT NOT NULL, event_position TEXT, event_id TEXT,
    log_id TEXT NOT NULL, restore_epoch INTEGER NOT NULL,
    error TEXT
  ) STRICT;`;

/** The SQLite file of a projection. A projector keeps it up to date, and its content can always be folded again. */
export class ProjectionFile {
  private readonly folding: Folding;
  private readonly moveCheckpoint;

  private constructor(
    private readonly database: Database,
    readonly path: string,
    private readonly projection: AnyProjection,
  ) {
    this.folding = new Folding(database, projection);
    this.moveCheckpoint = prepareCheckpointMove(database);
  }

  /** Opens the file so that others can read it while it is written. It is created if it is missing or damaged. */
  static open(path: string, projection: AnyProjection, identity: LogIdentity): ProjectionFile {
    mkdirSync(dirname(path), { recursive: true });
    return openDisposable(path, (database) => {
      database.pragma('journal_mode = WAL');
      database.pragma('synchronous = NORMAL');
      // A large transaction changes database pages for every member. The first setting keeps up to 8 MB of pages in
      // memory. With the second, the write-ahead log grows to 24 MB before its pages are copied into the file.
      database.pragma('cache_size = -8000');
      database.pragma('wal_autocheckpoint = 6000');
      const findCheckpointTable = database.prepare(`SELECT 1 FROM sqlite_schema WHERE name = 'checkpoint'`).pluck();
      database
        .transaction(() => {
          if (findCheckpointTable.get()) return;
          createTables(database, projection, identity);
          createIndexes(database, projection);
        })
        .immediate();
      const file = new ProjectionFile(database, path, projection);
      // This reads the checkpoint, so that a file with a damaged one is made again too.
      file.forgetPassingFault();
      return file;
    });
  }

  get checkpoint(): Checkpoint {
    const { position, event_position, event_id } = this.row();
    if (event_position === null || event_id === null) return { position: BigInt(position) };
    return { position: BigInt(position), lastEvent: { position: BigInt(event_position), id: event_id } };
  }

  get stops(): Stop[] {
    return readStops(this.database);
  }

  get foldedFrom(): Pick<LogIdentity, 'logId' | 'restoreEpoch'> {
    const { log_id, restore_epoch } = this.row();
    return { logId: log_id, restoreEpoch: restore_epoch };
  }

  /** Whether events are folded that are not committed yet. */
  get isAhead(): boolean {
    return this.database.inTransaction;
  }

  /** Folds events that the next `commit` writes. If it throws, all events since the last commit are taken back. */
  foldAhead(events: readonly PreparedEvent[]): void {
    this.inTransaction(() => this.folding.fold(events));
  }

  /**
   * Writes what was folded ahead, the changes of `events` and the new checkpoint in one transaction. Moving the
   * checkpoint fails unless it is still at `from`. So of two projectors only one can continue, and no event ever counts
   * twice.
   * @throws OwnershipLost, SqliteError, and the errors of the fold; nothing is written then
   */
  commit(from: Position, to: Checkpoint, events: readonly PreparedEvent[]): void {
    this.inTransaction(() => {
      if (!this.moveCheckpoint(from, to)) throw new OwnershipLost(this.projection.name, from);
      this.folding.fold(events);
      this.folding.flush();
      this.database.exec('COMMIT');
    });
    this.folding.afterCommit();
  }

  /** Tries to fold the events, and writes nothing. */
  canFold(events: readonly PreparedEvent[]): boolean {
    try {
      this.foldAhead(events);
      this.folding.flush();
      return true;
    } catch {
      return false;
    } finally {
      this.rollBack();
    }
  }

  dropIndexes(): void {
    for (const { name } of listAllIndexes(this.projection)) this.database.exec(`DROP INDEX IF EXISTS ${quote(name)}`);
  }

  /** Creates one of the indexes that the file lacks. Returns false if it has all. */
  addMissingIndex(): boolean {
    const existingNames = this.database.prepare(`SELECT name FROM sqlite_schema WHERE type = 'index'`).pluck().all();
    const missingIndex = listAllIndexes(this.projection).find(({ name }) => !existingNames.includes(name));
    if (missingIndex) this.database.exec(missingIndex.ddl);
    return missingIndex !== undefined;
  }

  /** Marks the file as incomplete for good, for one association. */
  stop(stop: Stop): void {
    saveStop(this.database, stop);
    this.fault(stop.error);
  }

  /** Stores a fault for people who look at the file while no projector runs. */
  fault(reason: string): void {
    this.database.prepare('UPDATE checkpoint SET error = ?').run(reason);
    writeFileSync(faultNotePath(this.path), reason);
  }

  close(): void {
    this.database.close();
  }

  /** Works in the open transaction or in a new one, which is rolled back if the work fails. */
  private inTransaction(work: () => void): void {
    try {
      if (!this.isAhead) this.database.exec('BEGIN IMMEDIATE');
      work();
    } catch (error) {
      this.rollBack();
      throw error;
    }
  }

  private rollBack(): void {
    this.folding.afterRollback();
    if (this.isAhead) this.database.exec('ROLLBACK');
  }

  /** Only a stop leaves a gap. After any other fault, folding goes on from the checkpoint. */
  private forgetPassingFault(): void {
    const { error } = this.row();
    if (this.stops.length > 0) return;
    if (error !== null) this.database.exec('UPDATE checkpoint SET error = NULL');
    rmSync(faultNotePath(this.path), { force: true });
  }

  private row(): CheckpointRow {
    return this.database.prepare('SELECT * FROM checkpoint').get() as CheckpointRow;
  }
}

/** Prepares a function that moves the checkpoint if it is still at `from`, and returns whether it was. */
export function prepareCheckpointMove(database: Database): (from: Position, to: Checkpoint) => boolean {
  const move = database.prepare<[string, string | null, string | null, string]>(
    `UPDATE checkpoint SET position = ?, event_position = coalesce(?, event_position),
     event_id = coalesce(?, event_id) WHERE position = ?`,
  );
  return (from, { position, lastEvent }) => {
    const eventPosition = lastEvent ? `${lastEvent.position}` : null;
    const { changes } = move.run(`${position}`, eventPosition, lastEvent?.id ?? null, `${from}`);
    return changes > 0;
  };
}

export function createTables(database: Database, projection: AnyProjection, identity: LogIdentity): void {
  database.exec(checkpointTable);
  for (const [name, table] of Object.entries(projection.tables)) database.exec(tableDdl(name, table));
  database
    .prepare(`INSERT INTO checkpoint (only, position, log_id, restore_epoch) VALUES (1, '0', ?, ?)`)
    .run(identity.logId, identity.restoreEpoch);
}

const listAllIndexes = ({ tables }: AnyProjection) =>
  Object.entries(tables).flatMap(([name, table]) => listIndexes(name, table));

export function createIndexes(database: Database, projection: AnyProjection): void {
  for (const { ddl } of listAllIndexes(projection)) database.exec(ddl);
}

/** The path of a projection's current version. */
export const projectionPath = (directory: string, { name, foldVersion }: AnyProjection): string =>
  join(directory, `${name}.v${foldVersion}.db`);

/** This file repeats a fault for `jointly doctor`, which opens no database. */
export const faultNotePath = (path: string): string => `${path}.stopped`;

/**
 * Replaces a closed database by another. The old write-ahead log is deleted first, or SQLite would replay it into the
 * new file. An interruption leaves no database, and the next start folds it again.
 */
export function replaceDatabase(path: string, replacementPath: string): void {
  removeDatabase(path);
  rmSync(faultNotePath(path), { force: true });
  renameSync(replacementPath, path);
}
