import type { AssociationId } from '@jointly/kernel';
import type { Changed } from '../tables';

/** The place of the event that is being folded. All writers share one object, which changes with each event. */
export interface Place {
  association: AssociationId;
  sequence: number;
}

/** Writes the changes of one table. They wait in memory, and are written together. */
export interface TableWriter {
  /** The number of documents that can't leave the memory before the next commit. */
  readonly waitingCount: number;
  /** The waiting documents in the order of the events that changed them last, with the place of that event. */
  changes(): Iterable<Changed<object> & Place>;
  /** Writes all that waits. Called inside the transaction. */
  flush(): void;
  /** Called after the transaction was committed. */
  afterCommit(): void;
  /** Called after the transaction was rolled back, so that documents are read from disk again. */
  afterRollback(): void;
}

export const placeholders = (count: number): string => Array<string>(count).fill('?').join(', ');
