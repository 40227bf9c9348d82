// Keeps the files of all projections up to date.
import { getHeapStatistics } from 'node:v8';
import type { EventRegistry } from '@jointly/kernel';
import { removeDatabase, type EventFeed, type Position, type SnapshotReader } from '@jointly/event-store';
import type { CountEvents } from './count-events';
import { followInLanes } from './lanes';
import type { AnyProjection } from './projection';
import { ProjectionFile, projectionPath } from './projection-file';
import { Projector, type ProjectionProgress } from './projector';
import type { Rest } from './rest';

/** The status of all projections of a directory. `head` is the end of the log as far as the projector knows. */
export interface ProgressReport {
  readonly head: Position;
  readonly projections: readonly ProjectionProgress[];
  /** The bytes in use on the heap of the folding thread. */
  readonly heapBytes: number;
  /** The projections whose file was replaced by a rebuilt one since the last report. */
  readonly replaced?: readonly string[];
}

export interface ProjectionOptions {
  readonly feed: EventFeed;
  readonly registry: EventRegistry;
  /** The directory of the projections' files, which is created if necessary. */
  readonly directory: string;
  readonly projections: readonly AnyProjection[];
  readonly onProgress: (report: ProgressReport) => void;
  /** The most events per transaction. */
  readonly batchSize?: number;
  /** The names of projections whose file is damaged. Each is removed from here when its file is made again. */
  readonly damaged?: Set<string>;
  /** Snapshots of the aggregates' streams, if they are kept. */
  readonly snapshots?: SnapshotReader;
  /** Without it, the projections don't pause at the end of the log. */
  readonly rest?: Rest;
  /** Absent if the log's positions have no gaps. */
  readonly count?: CountEvents;
  /** The end of the log when the server started. The feed ends before it while a copy of the log is being filled. */
  readonly endAtStart?: Position;
  /** The name of a projection that all readers need. It is made again before the others that have to be. */
  readonly first?: string;
}

const saveCheckpointsEveryMs = 1_000;

/**
 * Folds the feed into all projections until `signal` aborts. Each batch is committed file by file.
 * A projection that fails is left out, and the others go on. The first report comes when all files are open.
 * @throws LogBehindReadModel before anything is written; ReadModelDamaged
 */
export async function runProjections(options: ProjectionOptions & { signal: AbortSignal }): Promise<void> {
  const { feed, directory, projections, onProgress, signal, damaged } = options;
  const report = (head: Position): void =>
    onProgress({
      head,
      projections: projectors.map(({ progress }) => progress),
      heapBytes: getHeapStatistics().used_heap_size,
    });
  // Called when a fault that may pass by itself, such as a full disk, holds a projection up.
  const onHeldUp = (): void => void feed.head().then(report);
  const projectors = projections.map((projection) => {
    const path = projectionPath(directory, projection);
    const isDamaged = damaged?.delete(projection.name);
    if (isDamaged) removeDatabase(path);
    return new Projector(projection, ProjectionFile.open(path, projection, feed.identity), onHeldUp, isDamaged);
  });
  const saveCheckpoints = (): void => {
    try {
      for (const projector of projectors) projector.saveCheckpoint();
    } catch {
      // The next events meet the same fault, which is then repaired or reported.
    }
  };
  const saving = setInterval(saveCheckpoints, saveCheckpointsEveryMs).unref();
  try {
    for (const projector of projectors) await projector.refuseRestoredLog(feed);
    report(await feed.head());
    await followInLanes(projectors, {
      ...options,
      onBatch: async ({ caughtUp, through }) => report(caughtUp ? through : await feed.head()),
    });
  } catch (error) {
    if (!signal.aborted) throw error;
  } finally {
    clearInterval(saving);
    saveCheckpoints();
    for (const { file } of projectors) file.close();
  }
}
