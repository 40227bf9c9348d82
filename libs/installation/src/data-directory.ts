import { accessSync, chmodSync, constants, mkdirSync, readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { NamedError } from '@jointly/kernel';

/** The data directory in the settings is unusable. */
export class UnusableDataDirectory extends NamedError {
  constructor(directory: string, cause: unknown) {
    const reason = cause instanceof Error ? cause.message : String(cause);
    const advice =
      'Let the user that the server runs as write all of it, or set JOINTLY_DATA_DIR to another directory.';
    super(`Nothing can be kept in ${directory}: ${reason}. ${advice}`, { cause });
  }
}

/** The server's own files in the data directory. Backups beside them may belong to other users. */
export const dataDirectoryParts = [
  ...['auth', 'bids', 'evidence', 'first-data', 'keys', 'log', 'log-copy'],
  ...['processes.db', 'read', 'sign-in', 'snapshots.db'],
];

/**
 * Creates the data directory if it is missing, and closes it to all users but its owner. @throws UnusableDataDirectory
 */
export function makeDataDirectory(directory: string): void {
  try {
    mkdirSync(directory, { recursive: true, mode: 0o700 });
    // If the volume belongs to another user, that user decides about access.
    if (statSync(directory).uid === process.getuid?.()) chmodSync(directory, 0o700);
  } catch (error) {
    throw new UnusableDataDirectory(directory, error);
  }
  requireUsableDirectory(directory);
}

/** Checks that this user can write all of it. Nothing is changed. @throws UnusableDataDirectory */
export function requireUsableDirectory(directory: string): void {
  try {
    accessSync(directory, constants.W_OK | constants.X_OK);
    for (const part of dataDirectoryParts) requireWritable(join(directory, part));
  } catch (error) {
    throw new UnusableDataDirectory(directory, error);
  }
}

/**
 * A command that was run by root leaves files that the server can't write. A disk that can't be written at all is
 * another fault, which may pass.
 */
function requireWritable(path: string): void {
  try {
    accessSync(path, constants.R_OK | constants.W_OK);
    if (statSync(path).isDirectory()) for (const name of readdirSync(path)) requireWritable(join(path, name));
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'EACCES') throw error;
  }
}
