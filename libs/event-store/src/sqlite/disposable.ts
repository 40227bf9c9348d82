import { rmSync } from 'node:fs';
import { openDatabase, type Database } from '@jointly/sqlite';
import { codeOf } from '../transient-fault';

/** Deletes a database file together with SQLite's files beside it. */
export function removeDatabase(path: string): void {
  for (const suffix of ['', '-wal', '-shm']) rmSync(path + suffix, { force: true });
}

/** Whether the error says that a file is no SQLite database or is damaged. */
export const isDamage = (error: unknown): boolean => /^SQLITE_(NOTADB|CORRUPT)/.test(codeOf(error));

/**
 * Opens a database whose content can be computed again, and returns what `prepare` makes of it. A damaged file is
 * deleted, and `prepare` is then called again with an empty database.
 */
export function openDisposable<Opened>(path: string, prepare: (db: Database) => Opened): Opened {
  const openAndPrepare = (): Opened => {
    const db = openDatabase(path);
    try {
      return prepare(db);
    } catch (error) {
      db.close();
      throw error;
    }
  };
  try {
    return openAndPrepare();
  } catch (error) {
    if (!isDamage(error)) throw error;
    removeDatabase(path);
    return openAndPrepare();
  }
}
