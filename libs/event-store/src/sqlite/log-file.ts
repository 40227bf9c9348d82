import { randomUUID } from 'node:crypto';
import { existsSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import type { ClockKind } from '@jointly/kernel';
import { openDatabase, type Database } from '@jointly/sqlite';
import {
  ClockMismatch,
  LogDamaged,
  LogLocked,
  LogMissing,
  LogUnusable,
  UnknownLogFormat,
  UnreleasedLog,
} from '../errors';
import { codeOf, isTransient } from '../transient-fault';
import type { LogIdentity } from '../port';
import { isDamage } from './disposable';

// Creates, locks and opens the SQLite file that holds the event log, or the local copy of a log on EventStoreDB.

/**
 * Stored in SQLite's `user_version`; 0 means a new file. Raise it with every change of the tables or of their content:
 * docs/reference/log-format.md lists the formats.
 */
const format = 1;

/** The tables of a log. Event ids are unique, except in the local copy of a server's log, which accepts all it gets. */
const buildSchema = ({ isCopy }: { readonly isCopy: boolean }) => `
  CREATE TABLE meta (
    id            INTEGER PRIMARY KEY CHECK (id = 1),
    log_id        TEXT    NOT NULL,
    restore_epoch INTEGER NOT NULL,
    clock         TEXT    NOT NULL CHECK (clock IN ('wall', 'controlled'))
  ) STRICT;

  -- body is the canonical JSON that leaf is the hash of; the other columns repeat what is looked up by.
  CREATE TABLE events (
    position    INTEGER PRIMARY KEY,
    association TEXT    NOT NULL,
    sequence    INTEGER NOT NULL CHECK (sequence > 0),
    stream      TEXT    NOT NULL,
    revision    INTEGER NOT NULL CHECK (revision >= 0),
    event_id    TEXT    NOT NULL ${isCopy ? '' : 'UNIQUE'},
    leaf        BLOB    NOT NULL CHECK (length(leaf) = 32),
    body        TEXT    NOT NULL,
    UNIQUE (stream, revision),
    UNIQUE (association, sequence)
  ) STRICT;

  CREATE TRIGGER events_stay_as_written BEFORE UPDATE ON events
    BEGIN SELECT RAISE(ABORT, 'an event is never changed'); END;
  CREATE TRIGGER events_stay BEFORE DELETE ON events
    BEGIN SELECT RAISE(ABORT, 'an event is never deleted'); END;

  -- How many events an association has, and its Merkle tree's complete subtrees, 32 bytes each, the largest first.
  CREATE TABLE associations (
    association TEXT    PRIMARY KEY,
    size        INTEGER NOT NULL,
    frontier    BLOB    NOT NULL
  ) STRICT, WITHOUT ROWID;
`;

/** The path of the log in a data directory. */
export const logPath = (directory: string): string =>
  isSetAsideLog(directory) ? directory : join(directory, 'log.db');

/** Whether the path is that of a log's file that a restore has replaced. It is read in place of a log's directory. */
export const isSetAsideLog = (path: string): boolean => /(^|[\\/])log\.before-\d+\.db$/.test(path);

/**
 * Locks the log's directory against all other processes, and returns the lock. The lock lasts until the caller closes
 * it or the process ends. The lock is a separate database, so that this process can still read the log.
 * @throws LogLocked
 */
export function holdLock(directory: string): Database {
  mkdirSync(directory, { recursive: true });
  const path = join(directory, 'lock.db');
  const lock = openDatabase(path, { timeout: 0 });
  try {
    lock.exec('BEGIN EXCLUSIVE');
    return lock;
  } catch (error) {
    lock.close();
    if (isSqliteError(error, 'SQLITE_BUSY')) throw new LogLocked(directory);
    throw new LogUnusable(path, error, 'It holds nothing: when no server runs on it, it can be deleted');
  }
}

/**
 * Creates the log if there is none, and returns its identity.
 * @param original the identity of the server's log, if this one is to be its local copy
 * @throws ClockMismatch, LogDamaged, UnknownLogFormat
 */
export function prepareLog(directory: string, clock: ClockKind, original?: LogIdentity): LogIdentity {
  const db = openForWriting(directory);
  try {
    const isNewFile = db.pragma('user_version', { simple: true }) === 0;
    if (isNewFile) {
      const newIdentity = original ?? { logId: randomUUID(), restoreEpoch: 0, clock };
      createTables(db, newIdentity, buildSchema({ isCopy: original !== undefined }));
    }
    const identity = readIdentity(db, directory);
    if (identity.clock !== clock) throw new ClockMismatch(directory, identity.clock, clock);
    return identity;
  } catch (error) {
    throw withAdvice(error, directory);
  } finally {
    db.close();
  }
}

/**
 * Checks that there is a log. It creates nothing, not even a directory.
 * @throws LogMissing, LogDamaged, UnknownLogFormat
 */
export function requireLog(directory: string): void {
  openForReading(directory).db.close();
}

/** Opens a database whose commits must survive a power cut. On macOS, a plain fsync leaves them in the disk's cache. */
export function openDurably(path: string): Database {
  const db = openDatabase(path);
  db.pragma('fullfsync = ON');
  db.pragma('checkpoint_fullfsync = ON');
  return db;
}

/** Opens a connection whose commits are on disk when they return. The caller must hold the lock. */
export function openForWriting(directory: string): Database {
  const db = openDurably(logPath(directory));
  const mode = switchToWal(db, directory);
  if (mode !== 'wal') throw new Error(`The log ${directory} is on a file system that can't keep a write-ahead log.`);
  db.pragma('synchronous = FULL');
  return db;
}

function switchToWal(db: Database, directory: string): unknown {
  try {
    return db.pragma('journal_mode = WAL', { simple: true });
  } catch (error) {
    db.close();
    throw withAdvice(error, directory);
  }
}

/** Opens a read-only connection, and reads the log's identity. @throws LogMissing, LogDamaged, UnknownLogFormat */
export function openForReading(directory: string): { db: Database; identity: LogIdentity } {
  if (!existsSync(logPath(directory))) throw new LogMissing(directory);
  const db = openDatabase(logPath(directory), { readonly: true, fileMustExist: true });
  try {
    return { db, identity: readIdentity(db, directory) };
  } catch (error) {
    db.close();
    throw withAdvice(error, directory);
  }
}

/** Turns an error of SQLite into one that tells the operator what to do. */
export function withAdvice(error: unknown, directory: string): unknown {
  // A syntax error means that the text of an event is no JSON any more, so the file is damaged.
  if (isDamage(error) || error instanceof SyntaxError)
    return new LogDamaged(logPath(directory), (error as Error).message, error);
  return isTransient(error)
    ? new LogUnusable(logPath(directory), error, 'See to the disk and to who may write there')
    : error;
}

export const isSqliteError = (error: unknown, code: string): boolean => codeOf(error) === code;

function createTables(db: Database, { logId, restoreEpoch, clock }: LogIdentity, schema: string): void {
  const create = db.transaction(() => {
    db.exec(schema);
    db.prepare('INSERT INTO meta VALUES (1, ?, ?, ?)').run(logId, restoreEpoch, clock);
    db.pragma(`user_version = ${format}`);
  });
  create.immediate();
}

function readIdentity(db: Database, directory: string): LogIdentity {
  const fileFormat = db.pragma('user_version', { simple: true }) as number;
  if (fileFormat === 0) throw new LogMissing(directory);
  if (fileFormat !== format) throw new UnknownLogFormat(directory, fileFormat, format);
  if (isUnreleased(db)) throw new UnreleasedLog(directory);
  const identity = db
    .prepare<[], LogIdentity>('SELECT log_id AS logId, restore_epoch AS restoreEpoch, clock FROM meta')
    .get();
  if (!identity?.clock) throw new LogDamaged(logPath(directory), 'its identity is lost');
  return identity;
}

/**
 * Whether a development version wrote the log in an incompatible form that also has the format number 1. In such a log,
 * the text of an event is a JSON object instead of an array, or the encrypted fields have no `fieldKeyId`. Looking at
 * the first event is enough, since the first event that a server writes always has an encrypted field.
 */
function isUnreleased(db: Database): boolean {
  const firstBody = db.prepare<[], string>('SELECT body FROM events ORDER BY position LIMIT 1').pluck().get();
  if (firstBody === undefined) return false;
  const lacksFieldKeyId = firstBody.includes('"ciphertext":') && !firstBody.includes('"fieldKeyId":');
  return firstBody.startsWith('{') || lacksFieldKeyId;
}
