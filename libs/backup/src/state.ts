// What the data directory knows of its backups. The server and the command line both read and write it.
import { hash } from 'node:crypto';
import { mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { BackupSettings } from './settings';

export interface BackupState {
  /** `waiting`: the daily backup is set up, and the first one is still to come. */
  readonly status: 'not set up' | 'waiting' | 'fine' | 'failed' | 'overdue';
  /** Whether there has been no good backup for 30 hours. It can be true beside the status `failed`. */
  readonly isOverdue: boolean;
  /** When the last good backup began. */
  readonly lastGoodAt?: string | undefined;
  /** How many papers were missing or damaged on the server at that time. */
  readonly missingPapers: number;
  /** Why the last attempt failed, and what to do. It may name paths, so it is only for the operator. */
  readonly cause?: string | undefined;
}

/** The content of the file last.json, from which the state is computed. */
export interface BackupRecord {
  /** The log of the data directory. */
  readonly logId?: string;
  /** Whether this log came from a backup. */
  readonly wasRestored?: boolean;
  /** When the server first started with this log, if the log had no association then. */
  readonly startedEmptyAt?: string | undefined;
  /** A hash of the place and the public key. If either is changed, a backup is due at once. */
  readonly target?: string;
  /** When the first backup was due. */
  readonly firstDueAt?: string;
  readonly lastGoodAt?: string;
  readonly missingPapers?: number;
  /** The name of the last backup that had all papers. */
  readonly lastComplete?: string | undefined;
  readonly failure?: { readonly at: string; readonly cause: string } | undefined;
}

export const overdueAfterMs = 30 * 3_600_000;

/** The folder of the data directory in which backups are prepared and recorded. */
export const backupFolder = (dataDir: string): string => join(dataDir, 'backup-state');

const recordPath = (dataDir: string): string => join(backupFolder(dataDir), 'last.json');

export const hashBackupTarget = ({ backupTo, backupPublicKey }: BackupSettings): string =>
  hash('sha256', `${backupTo} ${backupPublicKey}`).slice(0, 8);

/** Reads the record. A missing or damaged file counts as an empty record, so that a backup is made. */
export function readRecord(dataDir: string): BackupRecord {
  try {
    return { ...(JSON.parse(readFileSync(recordPath(dataDir), 'utf8')) as BackupRecord) };
  } catch {
    return {};
  }
}

/** Merges a change into the stored record. @returns false if the file could not be written */
export function changeRecord(dataDir: string, change: BackupRecord): boolean {
  const draft = `${recordPath(dataDir)}.new`;
  try {
    mkdirSync(backupFolder(dataDir), { recursive: true, mode: 0o700 });
    writeFileSync(draft, JSON.stringify({ ...readRecord(dataDir), ...change }), { flush: true });
    renameSync(draft, recordPath(dataDir));
    return true;
  } catch {
    return false;
  }
}

/** The state of an installation's backups, by the machine's clock. It changes nothing on the disk. */
export function backupState(
  settings: BackupSettings,
  now = new Date(),
  record = readRecord(settings.dataDir),
): BackupState {
  const { lastGoodAt, firstDueAt, failure, missingPapers = 0 } = record;
  // A time in the future comes from a wrong clock. `Math.abs` keeps such a backup from counting as fresh for long.
  const waitingSince = lastGoodAt ?? firstDueAt ?? now.toISOString();
  const ageMs = Math.abs(now.getTime() - Date.parse(waitingSince));
  const details = { lastGoodAt, missingPapers, isOverdue: Boolean(settings.backupTo) && ageMs > overdueAfterMs };
  if (!settings.backupTo) return { status: 'not set up', ...details };
  if (failure) return { status: 'failed', cause: failure.cause, ...details };
  if (details.isOverdue) return { status: 'overdue', ...details };
  return { status: lastGoodAt ? 'fine' : 'waiting', ...details };
}
