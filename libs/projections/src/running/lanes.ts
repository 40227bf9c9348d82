// Runs projectors over the feed. A lane is one subscription to the feed, shared by a group of projectors. Projectors
// that are far behind, such as those whose file is made again, get a second lane so that they don't hold up the others.
import { setImmediate as nextTurn } from 'node:timers/promises';
import { withoutGaps } from './count-events';
import { defaultBatchSize, Lane, listRunningPositions, type Batch } from './lane';
import type { Projector } from './projector';
import type { ProjectionOptions } from './run-options';

export interface LaneOptions extends Omit<ProjectionOptions, 'onProgress'> {
  readonly signal: AbortSignal;
  /** Called after each batch. */
  readonly onBatch: (batch: Batch) => Promise<void>;
}

/** A projector that is at most this many batches behind the others holds them up for only a moment. */
const nearBatches = 5;

/**
 * Folds until the signal aborts. Projectors that are far behind the others read the log in a lane of their own, and
 * join the others at the end of the log.
 */
export async function followInLanes(projectors: readonly Projector[], options: LaneOptions): Promise<void> {
  const {
    count = withoutGaps,
    batchSize = defaultBatchSize,
    endAtStart = 0n,
    first: firstNeededName,
    signal,
  } = options;
  const highestPosition = listRunningPositions(projectors).reduce((a, b) => (a > b ? a : b));
  const isFarBehind = ({ position }: Projector): boolean => count(position, highestPosition) > nearBatches * batchSize;
  const lateProjectors = projectors.filter(isFarBehind);
  // The late ones catch up in two groups: first the projection that all readers need, and then the others.
  const urgent = lateProjectors.filter(({ projection }) => projection.name === firstNeededName);
  const lessUrgent = lateProjectors.filter(({ projection }) => projection.name !== firstNeededName);
  const lateGroups = [urgent, lessUrgent].filter((group) => group.length > 0);

  const head = await options.feed.head();
  const end = head > endAtStart ? head : endAtStart;
  // A new file is folded faster if its indexes are deferred until `end`. They are then made in one go, which blocks the
  // thread. That would hold up the other lane, so they are deferred only if there is a single lane.
  const defersIndexes = lateProjectors.length === 0;
  for (const projector of projectors) projector.aimAt(end, { defersIndexes });

  let upToDateProjectors = projectors.filter((projector) => !lateProjectors.includes(projector));
  for (const group of lateGroups) {
    await catchUpBeside(upToDateProjectors, group, options);
    upToDateProjectors = projectors.filter(
      (projector) => upToDateProjectors.includes(projector) || group.includes(projector),
    );
  }
  await keepUp(upToDateProjectors, options, signal);
}

/**
 * Runs two lanes until the late projectors have reached the end of the log. If one lane fails, its error is thrown
 * after both have ended.
 */
async function catchUpBeside(
  upToDateProjectors: readonly Projector[],
  lateProjectors: readonly Projector[],
  options: LaneOptions,
) {
  const ending = new AbortController();
  const until = AbortSignal.any([options.signal, ending.signal]);
  const lanes = [keepUp(upToDateProjectors, options, until), catchUp(lateProjectors, options, until)];
  // The lane that ends first ends the other one too.
  await Promise.allSettled(lanes.map((lane) => lane.finally(() => ending.abort())));
  // Both lanes have ended, so this only throws the error of one that has failed.
  await Promise.all(lanes);
}

/** The lane of the projectors that are up to date. It follows the feed until it is aborted. */
async function keepUp(projectors: readonly Projector[], options: LaneOptions, until: AbortSignal): Promise<void> {
  const lane = new Lane(projectors, options);
  for await (const batch of lane.foldBatches(until)) {
    await lane.commit(batch);
    const workedMs = performance.now() - batch.startedAt;
    await options.onBatch(batch);
    // Timers and messages, such as the order to stop, need a turn while a long log is read.
    const pause = batch.caughtUp ? options.rest?.take(workedMs, batch.eventCount) : nextTurn();
    await pause;
  }
}

/** The lane of the late projectors, which ends at the end of the log. The other lane gets a turn before each commit. */
async function catchUp(projectors: readonly Projector[], options: LaneOptions, until: AbortSignal): Promise<void> {
  const lane = new Lane(projectors, options);
  for await (const batch of lane.foldBatches(until)) {
    await lane.commit(batch, nextTurn);
    await options.onBatch(batch);
    if (batch.caughtUp || !projectors.some(({ running }) => running)) return;
    await nextTurn();
  }
}
