import { removeDatabase, type Position } from '@jointly/event-store';
import type { ProjectionFaulted } from '../errors';
import { readFileStatus } from '../reading/file-status';
import { Draft } from './draft';
import { Preparation } from '../folding/incoming';
import type { AnyProjection } from '../projection';
import {
  checkpointAfter,
  ProjectionFile,
  projectionPath,
  replaceDatabase,
  type Checkpoint,
} from '../folding/projection-file';
import { rebuiltPath, takeRebuiltFile } from './rebuilt-files';
import type { ProjectionOptions } from '../running/run-options';

interface RebuildProgress {
  readonly position: Position;
  /** The end of the log when the rebuild began. */
  readonly head: Position;
}

/** Small batches make garbage collection fast, since its time depends on how many events are still in use. */
const rebuildBatchSize = 500;

const rebuildHeldDocuments = 20_000;

export type RebuildOptions = Omit<ProjectionOptions, 'onProgress'> & {
  /**
   * The most changed documents of one projection that wait in memory. The more wait, the fewer are written more than
   * once.
   */
  readonly heldDocuments?: number;
  /** Set if a projector runs on the directory. The new files are then left for it to take over. */
  readonly isInUse?: boolean;
  /** If set, the faults of folds are returned. Otherwise the first one is thrown. */
  readonly returnsFaults?: boolean;
  readonly onProgress?: (progress: RebuildProgress) => void;
};

/**
 * Folds the whole log into new files, which then replace the present ones. The old files stay unchanged until then.
 * @returns the faults of the projections that could not be rebuilt. The others are rebuilt all the same.
 */
export async function rebuildProjections(options: RebuildOptions): Promise<ProjectionFaulted[]> {
  const { feed, directory, projections, heldDocuments = rebuildHeldDocuments } = options;
  const drafts = projections.map(
    (projection) => new Draft(draftPath(directory, projection), projection, feed.identity, heldDocuments),
  );
  try {
    const checkpoint = await foldToHead(drafts, options);
    for (const draft of drafts) draft.finish(checkpoint);
  } catch (error) {
    for (const draft of drafts) draft.abandon();
    throw error;
  }
  for (const { projection, fault } of drafts) {
    if (fault) {
      leaveUsableFile(projection, fault, options);
      continue;
    }
    replaceDatabase(rebuiltPath(directory, projection), draftPath(directory, projection));
    if (!options.isInUse) takeRebuiltFile(directory, projection);
  }
  const faults = drafts.flatMap(({ fault }) => fault ?? []);
  if (faults[0] && !options.returnsFaults) throw faults[0];
  return faults;
}

/**
 * A projection that could not be rebuilt keeps its file. But no server starts with a file from before a restore. That
 * one, or a missing one, is replaced by an empty file, which the server fills as far as it can.
 */
function leaveUsableFile(projection: AnyProjection, { reason }: ProjectionFaulted, options: RebuildOptions): void {
  const { feed, directory, isInUse } = options;
  const { logId, restoreEpoch } = feed.identity;
  if (isInUse || readFileStatus(directory, projection).foldedFrom === `${logId} ${restoreEpoch}`) return;
  const path = projectionPath(directory, projection);
  removeDatabase(path);
  const file = ProjectionFile.open(path, projection, feed.identity);
  file.fault(reason);
  file.close();
}

const draftPath = (directory: string, projection: AnyProjection): string =>
  `${projectionPath(directory, projection)}.rebuild`;

/**
 * Folds the log into the drafts, including the events that are recorded meanwhile. So the server that takes them over
 * has little left to fold, however long this took. Returns the checkpoint reached.
 */
async function foldToHead(drafts: readonly Draft[], options: RebuildOptions): Promise<Checkpoint> {
  const { feed, registry, projections, batchSize = rebuildBatchSize, onProgress } = options;
  const preparation = new Preparation(
    feed,
    registry,
    projections.flatMap(({ aggregates = [] }) => aggregates),
  );
  const head = await feed.head();
  let checkpoint: Checkpoint = { position: 0n };
  if (head === 0n) return checkpoint;
  const stopping = new AbortController();
  for await (const batch of feed.subscribe({ after: 0n, signal: stopping.signal, batchSize })) {
    const events = await preparation.prepare(batch);
    for (const draft of drafts) draft.fold(events);
    checkpoint = checkpointAfter(checkpoint, events, batch.through);
    onProgress?.({ position: batch.through, head });
    if (batch.caughtUp) stopping.abort();
  }
  return checkpoint;
}
