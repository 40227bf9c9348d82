import { accessSync, chmodSync, constants, existsSync, mkdirSync, readdirSync, readFileSync, statSync } from 'node:fs';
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

/** The file in which `npm run deploy` notes that the data has gone to a server. */
export const movedNotePath = (directory: string): string => join(directory, 'moved.txt');

/** If this copy went on as well, the association would have two sets of books. */
class DataMoved extends NamedError {
  constructor(note: string) {
    super(
      `${readFileSync(note, 'utf8').trim()} To start this copy anyway, delete ${note}. What you enter here does not reach the server.`,
    );
  }
}

/** The server's own files in the data directory. Backups beside them may belong to other users. */
export const dataDirectoryParts = [
  ...['auth', 'bids', 'evidence', 'first-data', 'keys', 'log', 'log-copy'],
  ...['processes.db', 'read', 'sign-in', 'snapshots.db'],
];

/**
 * Creates the data directory if it is missing, and closes it to all users but its owner.
 * @throws UnusableDataDirectory, DataMoved
 */
export function makeDataDirectory(directory: string): void {
  if (existsSync(movedNotePath(directory))) throw new DataMoved(movedNotePath(directory));
  try {
    mkdirSync(directory, { recursive: true, mode: 0o700 });
    // If the volume belongs to another user, that user decides about access.
    if (statSync(directory).uid === process.getuid?.()) chmodSync(directory, 0o700);
  } catch (error) {
    throw new UnusableDataDirectory(directory, error);
  }
  requireUsableDirectory(directory);
}

/**
 * Checks that this user can write the data directory and the server's files in it. Nothing is changed.
 * @throws UnusableDataDirectory
 */
export function requireUsableDirectory(directory: string): void {
  try {
    accessSync(directory, constants.W_OK | constants.X_OK);
    for (const part of dataDirectoryParts) requireWritable(join(directory, part));
  } catch (error) {
    throw new UnusableDataDirectory(directory, error);
  }
}

/**
 * Throws if this user lacks the permission to read and write a path, or anything below it. That happens after root has
 * run a command on the data directory. Other errors are ignored: the path may not exist yet, or the disk may be
 * read-only for a while.
 */
function requireWritable(path: string): void {
  try {
    accessSync(path, constants.R_OK | constants.W_OK);
    if (statSync(path).isDirectory()) for (const name of readdirSync(path)) requireWritable(join(path, name));
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'EACCES') throw error;
  }
}
