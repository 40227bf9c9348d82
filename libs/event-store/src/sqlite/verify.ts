// Checks an embedded log for damage.
import type { StreamId } from '@jointly/kernel';
import { orThrow } from '@jointly/kernel/without-schemas';
import { emptyFrontier, withLeaf, calculateTreeRoot } from '@jointly/merkle';
import type { Database } from '@jointly/sqlite';
import { LogDamaged } from '../errors';
import { withAdvice, logPath, openForReading } from './log-file';
import { EventRows, findFaultInRow, type LogRow, type LogTree } from './log-rows';

/** Called with the number of events that were read and the number of all events. */
type OnEvents = (done: number, total: number) => void;

const progressEvery = 10_000;

/**
 * Reads every event of a log and compares it with what was recorded when it was written: its hash, its place in its
 * stream and in its association's sequence, and the association's hash tree. This finds accidental damage. Somebody who
 * can write the file can change all of it consistently; only a root hash that was kept elsewhere reveals that.
 * @param path the file that error messages name. If `db` is a fresh copy, pass the path of the original.
 * @returns the number of events
 * @throws LogDamaged with the first event that differs
 */
export function verifyEvents(db: Database, path = db.name, onProgress: OnEvents = () => undefined): number {
  const rows = new EventRows(db);
  const count = countEvents(db);
  let readCount = 0;
  const onEventRead = (): void => {
    readCount++;
    if (readCount % progressEvery === 0) onProgress(readCount, count);
  };
  for (const tree of rows.trees()) verifyTree(rows, tree, path, onEventRead);
  if (readCount !== count) throw new LogDamaged(path, `${count - readCount} events are in it that were never counted`);
  return readCount;
}

export function countEvents(db: Database): number {
  const count = db.prepare<[], number>('SELECT count(*) FROM events').pluck().get();
  return orThrow(count, 'the number of events');
}

function verifyTree(
  rows: EventRows,
  { association, size, root }: LogTree,
  path: string,
  onEventRead: () => void,
): void {
  const revisions = new Map<StreamId, number>();
  let tree = emptyFrontier;
  for (const row of rows.rows(association)) {
    const expectedRevision = (revisions.get(row.stream) ?? -1) + 1;
    const fault = findFaultInRow(association, row) ?? findMisplacement(row, tree.size + 1, expectedRevision);
    if (fault) throw new LogDamaged(path, `event ${row.sequence} of ${association}, ${row.eventId}: ${fault}`);
    tree = withLeaf(tree, row.leaf);
    revisions.set(row.stream, row.revision);
    onEventRead();
  }
  if (tree.size !== size || !Buffer.from(root).equals(calculateTreeRoot(tree)))
    throw new LogDamaged(path, `the events of ${association} do not come to the tree that was kept`);
}

function findMisplacement(row: LogRow, sequence: number, revision: number): string | undefined {
  if (row.sequence !== sequence) return `it stands where event ${sequence} belongs`;
  return row.revision === revision ? undefined : `it is revision ${row.revision} where ${revision} belongs`;
}

/**
 * Like `verifyEvents`, for the log in a directory. A server may write to it meanwhile.
 * @throws LogMissing, LogDamaged
 */
export function verifyLog(directory: string, onProgress?: OnEvents): number {
  const { db } = openForReading(directory);
  try {
    return db.transaction(() => verifyEvents(db, logPath(directory), onProgress))();
  } catch (error) {
    throw withAdvice(error, directory);
  } finally {
    db.close();
  }
}
