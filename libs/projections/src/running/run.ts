// Keeps the files of all projections up to date.
import { getHeapStatistics } from 'node:v8';
import { removeDatabase, type Position } from '@jointly/event-store';
import { followInLanes } from './lanes';
import { ProjectionFile, projectionPath } from '../folding/projection-file';
import { Projector } from './projector';
import { canPassStop } from './retry-stops';
import type { ProjectionOptions } from './run-options';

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
    for (const [index, projector] of projectors.entries()) {
      if (!(await canPassStop(projector, options))) continue;
      const { projection, file } = projector;
      file.close();
      removeDatabase(file.path);
      projectors[index] = new Projector(
        projection,
        ProjectionFile.open(file.path, projection, feed.identity),
        onHeldUp,
      );
    }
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
