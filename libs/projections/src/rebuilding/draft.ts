import { openDatabase, type Database } from '@jointly/sqlite';
import { closeSync, fsyncSync, mkdirSync, openSync } from 'node:fs';
import { dirname } from 'node:path';
import { isTransient, removeDatabase, type LogIdentity } from '@jointly/event-store';
import { describeThrown, ProjectionFaulted } from '../errors';
import { Folding } from '../folding/folding';
import type { PreparedEvent } from '../folding/incoming';
import type { AnyProjection } from '../projection';
import { createIndexes, createTables, prepareCheckpointMove, type Checkpoint } from '../folding/projection-file';

/**
 * A projection that is folded from the start of the log into a file of its own. The file is unusable before `finish`:
 * it is written in one transaction without a journal, and is deleted if the fold is interrupted. So changed documents
 * can wait in memory, and are not written with each batch.
 */
export class Draft {
  /** Set if an event could not be folded. The file is then deleted. */
  fault: ProjectionFaulted | undefined;
  private readonly database: Database;
  private readonly folding: Folding;

  /**
   * @param heldDocuments the number of changed documents that may wait in memory, so that memory does not grow with the
   * log
   */
  constructor(
    private readonly path: string,
    readonly projection: AnyProjection,
    identity: LogIdentity,
    private readonly heldDocuments: number,
  ) {
    mkdirSync(dirname(path), { recursive: true });
    removeDatabase(path);
    this.database = openDatabase(path);
    for (const setting of ['journal_mode = OFF', 'synchronous = OFF', 'cache_size = -65536'])
      this.database.pragma(setting);
    this.database.exec('BEGIN');
    createTables(this.database, projection, identity);
    this.folding = new Folding(this.database, projection);
  }

  fold(events: readonly PreparedEvent[]): void {
    this.attempt(() => {
      this.folding.fold(events);
      if (this.folding.waitingCount > this.heldDocuments) this.write();
    });
  }

  /** Completes the file: creates the indexes, which is cheaper at the end, and writes everything to disk. */
  finish(checkpoint: Checkpoint): void {
    this.attempt(() => {
      this.write();
      createIndexes(this.database, this.projection);
    });
    if (this.fault) return;
    // A new file has its checkpoint at 0.
    prepareCheckpointMove(this.database)(0n, checkpoint);
    this.database.exec('COMMIT');
    this.database.close();
    const file = openSync(this.path, 'r+');
    fsyncSync(file);
    closeSync(file);
  }

  abandon(): void {
    this.database.close();
    removeDatabase(this.path);
  }

  /** Does the work unless the draft has failed. Only errors of the disk are thrown, since they concern all drafts. */
  private attempt(work: () => void): void {
    if (this.fault) return;
    try {
      work();
    } catch (error) {
      if (isTransient(error)) throw error;
      this.fault = new ProjectionFaulted(this.projection.name, describeThrown(error));
      this.abandon();
    }
  }

  private write(): void {
    this.folding.flush();
    // The transaction is still open, but a fault deletes the whole file. So written documents need not stay in memory.
    this.folding.afterCommit();
  }
}
