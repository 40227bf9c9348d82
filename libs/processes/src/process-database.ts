import { existsSync } from 'node:fs';
import { openDatabase, type Database, type Statement } from '@jointly/sqlite';
import type { Deadline, EventId, Instant, StoredEvent, StreamId } from '@jointly/kernel';
import { openDisposable, removeDatabase, type LogIdentity, type Position } from '@jointly/event-store';

/** An event that could not be handled, or a later event of the same stream. */
export interface Parked {
  readonly id: number;
  readonly event: StoredEvent;
  readonly error: string;
}

/** The position that a process has reached, and the log it belongs to. */
export interface Checkpoint extends Pick<LogIdentity, 'logId' | 'restoreEpoch'> {
  readonly position: Position;
  /** The id of the event at `position`. A restored log has another event there, or none. */
  readonly eventId: EventId;
}

/** A deadline of a stream, at which the stream must be woken. */
export interface Timer extends Deadline {
  readonly stream: StreamId;
}

type NextByStream = ReadonlyMap<StreamId, Deadline | undefined>;

const schema = `
  CREATE TABLE IF NOT EXISTS checkpoints (
    process TEXT PRIMARY KEY,
    log_id TEXT NOT NULL,
    restore_epoch INTEGER NOT NULL,
    position TEXT NOT NULL,
    event_id TEXT NOT NULL
  ) STRICT, WITHOUT ROWID;
  CREATE TABLE IF NOT EXISTS timers (
    stream TEXT NOT NULL,
    name TEXT NOT NULL,
    due TEXT NOT NULL,
    PRIMARY KEY (stream, name)
  ) STRICT, WITHOUT ROWID;
  CREATE TABLE IF NOT EXISTS parked (
    id INTEGER PRIMARY KEY,
    process TEXT NOT NULL,
    event TEXT NOT NULL,
    error TEXT NOT NULL
  ) STRICT;
  CREATE TABLE IF NOT EXISTS on_leaving (
    enterprise TEXT NOT NULL,
    command TEXT NOT NULL,
    PRIMARY KEY (enterprise, command)
  ) STRICT, WITHOUT ROWID;
  CREATE INDEX IF NOT EXISTS timers_by_due ON timers (due, stream, name);`;

const copyPrepared = `
  INSERT INTO parked (process, event, error)
    SELECT process, event, error FROM prepared.parked
    WHERE process NOT IN (SELECT process FROM main.checkpoints) ORDER BY id;
  INSERT OR IGNORE INTO checkpoints SELECT * FROM prepared.checkpoints;`;

interface CheckpointRow {
  readonly log_id: string;
  readonly restore_epoch: number;
  readonly position: string;
  readonly event_id: EventId;
}

/**
 * What processes store beside the log. All of it follows from the log, so processes start from the beginning if this
 * file is missing.
 */
export class ProcessDatabase {
  private readonly db: Database;
  private readonly selectCheckpoint: Statement<[string], CheckpointRow>;
  private readonly upsertCheckpoint: Statement<[string, string, number, string, EventId]>;
  private readonly selectNextTimer: Statement<[string, string, string], Timer>;

  /** Stores the next deadline of each of these streams as its only timer. A stream without one loses its timer. */
  readonly replaceTimers: (next: NextByStream) => void;

  constructor(path: string) {
    this.db = openDisposable(path, (db) => {
      db.pragma('journal_mode = WAL');
      // A power cut may undo the last checkpoints, but never leaves half of one. Some events are then handled again.
      db.pragma('synchronous = NORMAL');
      return db.exec(schema);
    });
    this.selectCheckpoint = this.db.prepare('SELECT * FROM checkpoints WHERE process = ?');
    this.upsertCheckpoint = this.db.prepare('INSERT OR REPLACE INTO checkpoints VALUES (?, ?, ?, ?, ?)');
    this.selectNextTimer = this.db.prepare(
      'SELECT * FROM timers WHERE (due, stream, name) > (?, ?, ?) ORDER BY due, stream, name LIMIT 1',
    );
    this.replaceTimers = this.prepareReplaceTimers();
  }

  checkpoint(process: string): Checkpoint | undefined {
    const row = this.selectCheckpoint.get(process);
    return (
      row && {
        logId: row.log_id,
        restoreEpoch: row.restore_epoch,
        position: BigInt(row.position),
        eventId: row.event_id,
      }
    );
  }

  saveCheckpoint(process: string, { logId, restoreEpoch, position, eventId }: Checkpoint): void {
    this.upsertCheckpoint.run(process, logId, restoreEpoch, position.toString(), eventId);
  }

  /**
   * Takes over the checkpoints and parked events of new processes from a file that was prepared for an upgrade, and
   * deletes that file. Processes that have a checkpoint here keep it.
   */
  takeOver(preparedPath: string): void {
    if (!existsSync(preparedPath)) return;
    try {
      this.db.prepare('ATTACH ? AS prepared').run(preparedPath);
      this.inTransaction(() => this.db.exec(copyPrepared));
      this.db.exec('DETACH prepared');
      removeDatabase(preparedPath);
    } catch {
      // The file only saves time. Without it, the new processes begin at the first event.
    }
  }

  /** Runs several writes in one transaction. That saves time, since a transaction takes ten times as long as a row. */
  inTransaction(write: () => void): void {
    this.db.transaction(write)();
  }

  /** The parked events of a process, in the order of the log. */
  parked(process: string): Parked[] {
    const rows = this.db.prepare<[string], Record<'event' | 'error', string> & { id: number }>(
      'SELECT id, event, error FROM parked WHERE process = ? ORDER BY id',
    );
    return rows.all(process).map(({ event, ...row }) => ({ ...row, event: JSON.parse(event) as StoredEvent }));
  }

  park(process: string, event: StoredEvent, error: string): number {
    const insert = this.db.prepare('INSERT INTO parked (process, event, error) VALUES (?, ?, ?)');
    return Number(insert.run(process, JSON.stringify(event), error).lastInsertRowid);
  }

  unpark(id: number): void {
    this.db.prepare('DELETE FROM parked WHERE id = ?').run(id);
  }

  /**
   * Stores commands that are to be sent when an enterprise leaves the association.
   * @param commands maps the JSON of each command to its enterprise
   */
  noteOnLeaving(commands: ReadonlyMap<string, string>): void {
    if (commands.size === 0) return;
    const insert = this.db.prepare('INSERT OR IGNORE INTO on_leaving VALUES (?, ?)');
    this.inTransaction(() => commands.forEach((enterprise, command) => insert.run(enterprise, command)));
  }

  /** Returns the JSON of the commands that are to be sent when this enterprise leaves. */
  onLeaving(enterprise: string): string[] {
    return this.db
      .prepare<[string], string>('SELECT command FROM on_leaving WHERE enterprise = ?')
      .pluck()
      .all(enterprise);
  }

  /** The timer that is due first, or the next one after `previous`. */
  nextTimer(previous?: Timer): Timer | undefined {
    // Every timer sorts after empty texts.
    return previous
      ? this.selectNextTimer.get(previous.due, previous.stream, previous.name)
      : this.selectNextTimer.get('', '', '');
  }

  listStreamsDueAt(due: Instant): StreamId[] {
    return this.db.prepare<[Instant], StreamId>('SELECT stream FROM timers WHERE due = ?').pluck().all(due);
  }

  close(): void {
    this.db.close();
  }

  private prepareReplaceTimers(): (next: NextByStream) => void {
    // Most events leave their stream's timer as it is. These two statements then write nothing.
    const clearOthers = this.db.prepare<[StreamId, string | null, string | null]>(
      'DELETE FROM timers WHERE stream = ? AND (name IS NOT ? OR due IS NOT ?)',
    );
    const insert = this.db.prepare<[StreamId, string, string]>('INSERT OR IGNORE INTO timers VALUES (?, ?, ?)');
    return this.db.transaction((next: NextByStream) => {
      for (const [stream, timer] of next) {
        clearOthers.run(stream, timer?.name ?? null, timer?.due ?? null);
        if (timer) insert.run(stream, timer.name, timer.due);
      }
    });
  }
}

/** Lists the processes that have a checkpoint in a database. It changes nothing, so a server may run on the file. */
export function listCheckpointNames(path: string): string[] {
  if (!existsSync(path)) return [];
  const db = openDatabase(path, { readonly: true });
  try {
    return db.prepare<[], string>('SELECT process FROM checkpoints').pluck().all();
  } finally {
    db.close();
  }
}
