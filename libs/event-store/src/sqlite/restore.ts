import { existsSync, linkSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { logStream, NamedError, orThrow, type AssociationId, type StreamId } from '@jointly/kernel';
import type { Database } from '@jointly/sqlite';
import { LogLocked, LogMissing } from '../errors';
import { noStream, type LogIdentity } from '../port';
import { record } from '../record';
import { restoredNotice } from '../restored';
import { holdLock, isSqliteError, logPath, openForReading, requireLog } from './log-file';
import { LogWriter } from './log-writer';
import { requireLocalDisk } from './network-disk';
import { withDatabaseFile, summarise, syncDirectory, takeSnapshot, type LogSummary, type OnPages } from './snapshot';

/** The directory for the restored log already holds a log. */
export class LogInTheWay extends NamedError {
  constructor(directory: string, events: number) {
    super(
      `${directory} holds a log of ${events} events. Restore with --replace to set it aside, or choose another JOINTLY_DATA_DIR.`,
    );
  }
}

export interface RestoreOptions {
  /** The directory of a backup, or of any copy of a log that nobody has open. It is not changed. */
  readonly backup: string;
  /** The directory for the log, which is created if necessary. */
  readonly directory: string;
  /** Keeps an existing log beside the restored one instead of refusing. */
  readonly replace?: boolean;
  readonly onPages?: OnPages;
}

export interface RestoredLog extends LogSummary {
  /** The path under which the previous log is kept. */
  readonly setAside: string | undefined;
}

/**
 * Replaces the log with a backup. The restored log gets a new restore epoch, a number that grows with each restore.
 * Consistency tokens, read models and checkpoints hold positions, and the new epoch tells them that those are invalid.
 * Every association gets an event about the restore. If the restore is interrupted, the previous log stays.
 * @throws LogOnNetworkDisk, LogMissing (no backup), LogLocked, LogInTheWay, LogDamaged, UnknownLogFormat
 */
export async function restoreLog({ backup, directory, replace, onPages }: RestoreOptions): Promise<RestoredLog> {
  requireLocalDisk(directory);
  requireLog(backup);
  const lock = holdLock(directory);
  const restoredPath = `${logPath(directory)}.restoring`;
  try {
    const existingIdentity = findIdentity(directory);
    const hasExistingLog = existingIdentity !== undefined;
    if (hasExistingLog && !replace) throw new LogInTheWay(directory, summarise(logPath(directory)).events);
    const identity = await copyBackup(backup, restoredPath, onPages);
    const summary = summarise(restoredPath);
    const restoreEpoch = nextEpoch(identity, existingIdentity);
    withDatabaseFile(restoredPath, (db) => beginEpoch(db, { ...identity, restoreEpoch }, summary));
    const setAside = hasExistingLog ? keepAside(directory, restoreEpoch) : undefined;
    keepWriteAheadLogAside(directory, restoreEpoch);
    renameSync(restoredPath, logPath(directory));
    syncDirectory(directory);
    return { ...summary, setAside };
  } finally {
    rmSync(restoredPath, { force: true });
    lock.close();
  }
}

async function copyBackup(backup: string, path: string, onPages: OnPages | undefined): Promise<LogIdentity> {
  const { db, identity } = openForReading(backup);
  try {
    await takeSnapshot(db, path, onPages);
    return identity;
  } finally {
    db.close();
  }
}

/**
 * Records the new epoch in the log's identity and in every association. `recordedAt` is the time of the last event in
 * the backup.
 */
function beginEpoch(db: Database, log: LogIdentity, { recordedAt }: LogSummary): void {
  db.prepare('UPDATE meta SET restore_epoch = ?').run(log.restoreEpoch);
  const lastRevision = db.prepare<[StreamId], number>('SELECT max(revision) FROM events WHERE stream = ?').pluck();
  const associations = db.prepare<[], AssociationId>('SELECT association FROM associations').pluck().all();
  const notices = associations.map((association) => {
    const revision = lastRevision.get(logStream(association)) ?? noStream;
    return restoredNotice({ association, revision }, log, orThrow(recordedAt, 'the time of the last event'));
  });
  new LogWriter(db).write(notices.map(record));
}

/** Reads the identity of the log in a directory. There is none in an empty file, which a power cut may leave. */
function findIdentity(directory: string): LogIdentity | undefined {
  try {
    const { db, identity } = openForReading(directory);
    db.close();
    return identity;
  } catch (error) {
    if (error instanceof LogMissing) return undefined;
    throw error;
  }
}

/**
 * Returns an epoch that this log has never had. Adding one is not enough: after the loss of a disk, nobody knows how
 * often the same backup was restored. So the number is taken from the current time.
 */
const nextEpoch = (backup: LogIdentity, existing: LogIdentity | undefined): number =>
  Math.max(backup.restoreEpoch + 1, (existing?.restoreEpoch ?? 0) + 1, Date.now());

/**
 * Gives the existing log a second name, so that the restored one can replace it in one step. The write-ahead log must
 * be merged into the file before, or SQLite would replay it into the restored log.
 * @throws LogLocked when somebody reads it
 */
function keepAside(directory: string, epoch: number): string {
  try {
    withDatabaseFile(logPath(directory), (db) => db.pragma('journal_mode = DELETE'));
  } catch (error) {
    throw isSqliteError(error, 'SQLITE_BUSY') ? new LogLocked(directory) : error;
  }
  const replacedPath = asidePath(directory, epoch);
  linkSync(logPath(directory), replacedPath);
  return replacedPath;
}

/**
 * Moves a leftover write-ahead log out of the way.
 *
 * If a server was killed and somebody then moved its `log.db` away, the write-ahead log is still there. SQLite would
 * replay it into the restored log. It is renamed and not deleted, since it has the last events of the moved log.
 */
function keepWriteAheadLogAside(directory: string, epoch: number): void {
  const path = `${logPath(directory)}-wal`;
  if (existsSync(path)) renameSync(path, `${asidePath(directory, epoch)}-wal`);
}

const asidePath = (directory: string, epoch: number): string => join(directory, `log.before-${epoch}.db`);
