import { codeOf } from '@jointly/event-store';
import { NamedError } from '@jointly/kernel';

/** A backup can't be made, read or restored. The message says what to do, and has no password. */
export class BackupFailed extends NamedError {}

export class WrongSecret extends BackupFailed {}

/** Another process makes a backup of the same data directory. */
export class BackupRuns extends BackupFailed {
  constructor() {
    super('Another backup is being made. Wait until it has ended.');
  }
}

const isFullDisk = (error: unknown): boolean => ['ENOSPC', 'EDQUOT', 'SQLITE_FULL'].includes(String(codeOf(error)));

export const diskFull = (folder: string): BackupFailed =>
  new BackupFailed(`The disk of ${folder} is full. Make room on it, and try again.`);

/** Runs work that writes to `folder`, and names that folder if its disk is full. */
export const writingTo = <Result>(folder: string, work: () => Promise<Result>): Promise<Result> =>
  work().catch((error: unknown) => {
    throw isFullDisk(error) || isFullDisk((error as Error).cause) ? diskFull(folder) : error;
  });
