import { existsSync, mkdirSync, renameSync, rmSync } from 'node:fs';
import { NamedError } from '@jointly/kernel';
import { logPath, openForReading, requireLog } from './log-file';
import { summarise, syncDirectory, takeSnapshot, type LogSummary, type OnPages } from './snapshot';

export type { LogSummary };

/** The target already holds a backup, and backups are never overwritten. */
export class BackupExists extends NamedError {
  constructor(directory: string) {
    super(`${directory} holds a log already. Name a directory for this backup alone.`);
  }
}

export interface BackupOptions {
  /** The directory of the log. A server may have it open. */
  readonly directory: string;
  /** The directory of the backup, which is created if necessary. */
  readonly to: string;
  /** Called before the log is read, but only if there is a log and no other backup is in `to`. */
  readonly onBegin?: () => Promise<void>;
  /** Reports the progress, in copied pages of the SQLite file. */
  readonly onPages?: OnPages;
}

/**
 * Copies the embedded log, as it is at the time of the call, to a directory of its own. The backup is complete or not
 * there at all. Encrypted fields stay encrypted, since the keys are stored elsewhere.
 * @throws LogMissing, LogDamaged, UnknownLogFormat, BackupExists
 */
export async function backUpLog({ directory, to, onBegin, onPages }: BackupOptions): Promise<LogSummary> {
  requireLog(directory);
  if (existsSync(logPath(to))) throw new BackupExists(to);
  mkdirSync(to, { recursive: true, mode: 0o700 });
  await onBegin?.();
  const partialPath = `${logPath(to)}.partial`;
  const { db } = openForReading(directory);
  try {
    await takeSnapshot(db, partialPath, onPages);
    renameSync(partialPath, logPath(to));
    syncDirectory(to);
  } finally {
    db.close();
    rmSync(partialPath, { force: true });
  }
  return summarise(logPath(to));
}
