import * as log from '@jointly/event-store';
import { SqliteDriverMissing } from '@jointly/sqlite';

/** An error that ends a command with a sentence for the person at the terminal: what happened and what to do. */
export class Failure extends Error {
  constructor(message: string) {
    super(message);
    this.name = 'Failure';
  }
}

/**
 * Faults of the log that the person at the terminal can mend. The message of each says how. This is a function so that
 * only an error loads the log's library.
 */
const expectedFaults = () => [
  SqliteDriverMissing,
  log.BackupExists,
  log.ClockMismatch,
  log.CopyStopped,
  log.ForeignEvent,
  log.InvalidEventStoreUrl,
  log.LogDamaged,
  log.LogInTheWay,
  log.LogLocked,
  log.LogMissing,
  log.LogOnNetworkDisk,
  log.LogRefused,
  log.LogsDiffer,
  log.LogUnreachable,
  log.LogUnusable,
  log.NotACopy,
  log.OutcomeUnknown,
  log.Overloaded,
  log.UnknownLogFormat,
  log.UnreleasedLog,
];

/** Faults of the keys that the person at the terminal can mend, by their names. */
const expectedKeyFaults = new Set(
  'KeysInUse KeysMissing MasterKeyMissing OtherKeys UnusableMasterKey UnusableTokenKey WrongMasterKey'.split(' '),
);

/**
 * What to print for an error: its sentence if the error is expected, or a stack trace if it is a fault in the program.
 */
function messageFor(error: unknown): unknown {
  if (error instanceof Failure || isKeyFault(error) || expectedFaults().some((kind) => error instanceof kind))
    return `jointly: ${(error as Error).message}`;
  return isMendableSystemError(error) || log.isTransient(error)
    ? `jointly: The system refused it: ${error.message}.`
    : error;
}

const isKeyFault = (error: unknown): boolean => error instanceof Error && expectedKeyFaults.has(error.name);

/** Prints what stopped the command. */
export function report(error: unknown): void {
  console.error(messageFor(error));
  process.exitCode = 1;
}

/**
 * Errors of the file system that the person can mend: no space, no permission, no such folder, or a file where a folder
 * should be.
 */
const mendableErrors = new Set(['EACCES', 'EEXIST', 'EISDIR', 'ENOENT', 'ENOSPC', 'ENOTDIR', 'EPERM', 'EROFS']);

const isMendableSystemError = (error: unknown): error is NodeJS.ErrnoException =>
  error instanceof Error && 'syscall' in error && 'code' in error && mendableErrors.has(String(error.code));
