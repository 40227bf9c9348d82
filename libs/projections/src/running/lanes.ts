// Runs projectors over the feed, so that those that are made again don't hold up the others.
import { setImmediate as nextTurn } from 'node:timers/promises';
import type { FeedBatch, Position } from '@jointly/event-store';
import { withoutGaps } from './count-events';
import { Preparation } from '../folding/incoming';
import type { Projector } from './projector';
import type { ProjectionOptions } from './run-options';

export interface LaneOptions extends Omit<ProjectionOptions, 'onProgress'> {
  readonly signal: AbortSignal;
  /** Called after each batch. */
  readonly onBatch: (batch: FeedBatch) => Promise<void>;
}

const defaultBatchSize = 2_000;

/** A projector that is at most this many batches behind the others holds them up for only a moment. */
const nearBatches = 5;

/**
 * Folds until the signal aborts. Projectors that are far behind the others read the log in a lane of their own, and
 * join the others at its end.
 */
export async function followInLanes(projectors: readonly Projector[], options: LaneOptions): Promise<void> {
  const { count = withoutGaps, batchSize = defaultBatchSize, endAtStart = 0n, first, signal } = options;
  const foremost = positionsOf(projectors).reduce((a, b) => (a > b ? a : b));
  const late = projectors.filter(({ position }) => count(position, foremost) > nearBatches * batchSize);
  // Two groups, which catch up in turn: the projection that all readers need, and then the others.
  const lateGroups = [true, false].map((is) => late.filter(({ projection }) => (projection.name === first) === is));
  const head = await options.feed.head();
  for (const projector of projectors) projector.aimAt(head > endAtStart ? head : endAtStart, late.length === 0);
  let current = projectors.filter((projector) => !late.includes(projector));
  for (const group of lateGroups.filter(({ length }) => length > 0)) {
    await catchUpBeside(current, group, options);
    current = projectors.filter((projector) => current.includes(projector) || group.includes(projector));
  }
  await keepUp(current, options, signal);
}

/** Ends when the late ones have reached the end of the log. If one lane fails, both have ended before that is thrown. */
async function catchUpBeside(current: readonly Projector[], late: readonly Projector[], options: LaneOptions) {
  const ending = new AbortController();
  const until = AbortSignal.any([options.signal, ending.signal]);
  const lanes = [keepUp(current, options, until), catchUp(late, options, until)];
  await Promise.allSettled(lanes.map((lane) => lane.finally(() => ending.abort())));
  await Promise.all(lanes);
}

async function keepUp(projectors: readonly Projector[], options: LaneOptions, until: AbortSignal): Promise<void> {
  const { batches, preparation } = openLane(projectors, options, until);
  for await (const batch of batches) {
    const began = performance.now();
    const events = await preparation.prepare(batch);
    for (const projector of projectors) await projector.apply(batch, events, options.signal);
    const workedMs = performance.now() - began;
    await options.onBatch(batch);
    // Timers and messages, such as the order to stop, need a turn while a long log is read.
    await (batch.caughtUp ? options.rest?.take(workedMs, batch.events.length) : nextTurn());
  }
}

/** The other lane gets a turn before each transaction. */
async function catchUp(projectors: readonly Projector[], options: LaneOptions, until: AbortSignal): Promise<void> {
  const { batches, preparation } = openLane(projectors, options, until);
  for await (const batch of batches) {
    const events = await preparation.prepare(batch);
    for (const projector of projectors) {
      await nextTurn();
      await projector.apply(batch, events, options.signal);
    }
    await options.onBatch(batch);
    if (batch.caughtUp || !projectors.some(({ running }) => running)) return;
    await nextTurn();
  }
}

/** The batches from the position of the projector that is furthest behind. Each is parsed once for all. */
function openLane(projectors: readonly Projector[], options: LaneOptions, signal: AbortSignal) {
  const { feed, registry, snapshots, batchSize = defaultBatchSize } = options;
  const aggregates = projectors.flatMap(({ projection }) => projection.aggregates ?? []);
  const after = positionsOf(projectors).reduce((a, b) => (a < b ? a : b));
  return {
    batches: feed.subscribe({ after, signal, batchSize }),
    preparation: new Preparation(feed, registry, aggregates, snapshots),
  };
}

/** The positions of the running projectors, or of all if none runs. Nothing is read for one that has stopped. */
function positionsOf(projectors: readonly Projector[]): Position[] {
  const running = projectors.filter((projector) => projector.running);
  return (running.length > 0 ? running : projectors).map(({ position }) => position);
}
