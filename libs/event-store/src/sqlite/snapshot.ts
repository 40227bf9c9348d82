// Copies a whole SQLite file while it is in use, for backups and restores. These are not the snapshots of streams.
import { closeSync, fsyncSync, openSync, rmSync } from 'node:fs';
import { openDatabase, type Database } from '@jointly/sqlite';
import type { Instant } from '@jointly/kernel';
import { LogDamaged } from '../errors';
import { openDurably } from './log-file';
import { countEvents, verifyEvents } from './verify';

const pagesAtOnce = 1_000;

/** Called with the number of copied pages and the number of all pages. */
export type OnPages = (done: number, total: number) => void;

/** What a log holds, in numbers. */
export interface LogSummary {
  readonly events: number;
  /** The time of the last event. */
  readonly recordedAt: Instant | undefined;
}

/**
 * Copies the log as it is at this moment into one file, while others go on writing. When it resolves, the file is
 * complete, on disk, and every event in it was verified.
 * @throws LogDamaged
 */
export async function takeSnapshot(from: Database, path: string, onPages?: OnPages): Promise<void> {
  await copyPages(from, path, onPages);
  withDatabaseFile(path, (copy) => {
    const verdict = copy.pragma('quick_check(1)', { simple: true }) as string;
    if (verdict !== 'ok') throw new LogDamaged(from.name, verdict);
    verifyEvents(copy, from.name);
  });
}

/** Copies any database file as it is at this moment, while others go on writing. */
export async function copyDatabase(from: string, to: string, onPages?: OnPages): Promise<void> {
  const db = openDatabase(from, { readonly: true, fileMustExist: true });
  await copyPages(db, to, onPages).finally(() => db.close());
}

/**
 * Copies the file's pages within one read transaction. Otherwise SQLite would restart the copy at each commit.
 */
async function copyPages(from: Database, path: string, onPages?: OnPages): Promise<void> {
  rmSync(path, { force: true });
  from.exec('BEGIN');
  try {
    // After `BEGIN`, SQLite starts the read transaction only when something is read.
    from.prepare('SELECT count(*) FROM sqlite_schema').get();
    await from.backup(path, {
      progress: ({ totalPages, remainingPages }) => {
        onPages?.(totalPages - remainingPages, totalPages);
        return pagesAtOnce;
      },
    });
  } finally {
    from.exec('COMMIT');
  }
  // This journal mode has no write-ahead log, so the copy is one file that is complete by itself.
  withDatabaseFile(path, (copy) => copy.pragma('journal_mode = DELETE'));
}

/** Opens the file of a log that nobody else has open, and closes it after `work`. */
export function withDatabaseFile<Result>(path: string, work: (db: Database) => Result): Result {
  const db = openDurably(path);
  try {
    return work(db);
  } finally {
    db.close();
  }
}

export const summarise = (path: string): LogSummary =>
  withDatabaseFile(path, (db) => {
    const events = countEvents(db);
    // A body is an array. Its first element says where and when the event was recorded.
    const lastTimeQuery = "SELECT json_extract(body, '$[0].recordedAt') FROM events ORDER BY position DESC LIMIT 1";
    return { events, recordedAt: db.prepare<[], Instant>(lastTimeQuery).pluck().get() };
  });

/** After this, files that were created or renamed in the directory survive a power cut. */
export function syncDirectory(directory: string): void {
  // Windows can't sync a directory, and refuses the attempt.
  if (process.platform === 'win32') return;
  const handle = openSync(directory, 'r');
  try {
    fsyncSync(handle);
  } finally {
    closeSync(handle);
  }
}
