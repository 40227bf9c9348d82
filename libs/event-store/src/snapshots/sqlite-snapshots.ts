import type { StreamId } from '@jointly/kernel';
import type { SnapshotReader, Snapshots, StoredSnapshot } from '../executor';
import { removeDatabase } from '../sqlite/disposable';
import { SnapshotFile } from './snapshot-file';

/** Called with the error if a snapshot can't be read or written. It is meant for the operator. */
export type OnSnapshotFault = (error: unknown, stream?: StreamId) => void;

/**
 * Keeps the snapshots of streams in a SQLite file. After any fault, it deletes the file and begins a new one. If that
 * fails too, it works without snapshots.
 */
class SqliteSnapshots implements Snapshots {
  private file: SnapshotFile | undefined;

  constructor(
    private readonly path: string,
    private readonly onFault: OnSnapshotFault,
  ) {
    try {
      this.file = SnapshotFile.open(path);
    } catch (error) {
      this.startOver(error);
    }
  }

  read(stream: StreamId): StoredSnapshot | undefined {
    try {
      return this.file?.read(stream);
    } catch (error) {
      this.startOver(error);
      return undefined;
    }
  }

  write(stream: StreamId, snapshot: StoredSnapshot): void {
    try {
      this.file?.write(stream, snapshot);
    } catch (error) {
      this.startOver(error);
    }
  }

  report(stream: StreamId, error: unknown): void {
    this.onFault(error, stream);
  }

  close(): void {
    this.file?.close();
    this.file = undefined;
  }

  private startOver(error: unknown): void {
    this.onFault(error);
    try {
      this.close();
      removeDatabase(this.path);
      this.file = SnapshotFile.open(this.path);
    } catch (secondError) {
      this.onFault(secondError);
    }
  }
}

/** Opens a file of snapshots, or creates it. Never throws, as `Snapshots` requires. */
export const openSqliteSnapshots = (path: string, onFault: OnSnapshotFault): Snapshots =>
  new SqliteSnapshots(path, onFault);

/**
 * Reads snapshots that another thread writes. The reader never changes the file. If the file is damaged, the writing
 * thread replaces it.
 */
class SqliteSnapshotReader implements SnapshotReader {
  private file: SnapshotFile | undefined;

  constructor(
    path: string,
    private readonly onFault: OnSnapshotFault,
  ) {
    try {
      this.file = SnapshotFile.openForReading(path);
    } catch (error) {
      onFault(error);
    }
  }

  read(stream: StreamId): StoredSnapshot | undefined {
    try {
      return this.file?.read(stream);
    } catch (error) {
      this.onFault(error, stream);
      return undefined;
    }
  }

  report(stream: StreamId, error: unknown): void {
    this.onFault(error, stream);
  }

  close(): void {
    this.file?.close();
    this.file = undefined;
  }
}

/** Opens the snapshots that another thread of this process writes. Never throws. */
export const openSqliteSnapshotReader = (path: string, onFault: OnSnapshotFault): SnapshotReader =>
  new SqliteSnapshotReader(path, onFault);
