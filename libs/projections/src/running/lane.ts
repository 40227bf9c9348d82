import { setImmediate as nextTurn } from 'node:timers/promises';
import type { FeedBatch, Position } from '@jointly/event-store';
import { Preparation } from '../folding/incoming';
import type { Projector } from './projector';
import type { ProjectionOptions } from './run-options';

export const defaultBatchSize = 2_000;

/**
 * A batch is read and folded in slices. The events of a whole batch would stay in memory so long that only the slow
 * kind of garbage collection could free them.
 */
const maxSliceSize = 100;

/** The events that each file gets in one transaction. */
export interface Batch extends Pick<FeedBatch, 'through' | 'caughtUp'> {
  readonly eventCount: number;
  /** When its folding began, by `performance.now()`. */
  readonly startedAt: number;
}

/** One subscription to the feed, shared by a group of projectors. */
export class Lane {
  constructor(
    private readonly projectors: readonly Projector[],
    private readonly options: Omit<ProjectionOptions, 'onProgress'> & { readonly signal: AbortSignal },
  ) {}

  /** Folds one batch after the other. The caller must commit each before it takes the next. */
  async *foldBatches(until: AbortSignal): AsyncGenerator<Batch> {
    const { batchSize = defaultBatchSize } = this.options;
    const { slices, preparation } = this.subscribe(this.projectors, Math.min(batchSize, maxSliceSize), until);
    let batch: Batch | undefined;
    for await (const slice of slices) {
      batch = withSlice(batch, slice);
      const events = await preparation.prepare(slice);
      for (const projector of this.projectors) projector.foldAhead(events, slice.through);
      if (batch.caughtUp || batch.eventCount >= batchSize) {
        yield batch;
        batch = undefined;
      } else {
        await nextTurn();
      }
    }
    if (batch) yield batch;
  }

  /** @param beforeEach is awaited before each file's commit */
  async commit(batch: Batch, beforeEach?: () => Promise<void>): Promise<void> {
    const failed: Projector[] = [];
    for (const projector of this.projectors) {
      if (beforeEach) await beforeEach();
      if (projector.commitAhead()) await projector.apply(batch, [], this.options.signal);
      else failed.push(projector);
    }
    if (failed.length > 0) await this.foldAgain(failed, batch);
  }

  /** Reads a batch again as a whole, so that the projectors can wait for the disk, or look for the faulty event. */
  private async foldAgain(projectors: readonly Projector[], { through, eventCount }: Batch): Promise<void> {
    const { signal } = this.options;
    const { slices, preparation } = this.subscribe(projectors, Math.max(eventCount, 1), signal);
    for await (const slice of slices) {
      const events = await preparation.prepare(slice);
      for (const projector of projectors) await projector.apply(slice, events, signal);
      if (slice.through >= through) return;
    }
  }

  /** Subscribes where the rearmost projector stands. `preparation` upcasts each event once for all of them. */
  private subscribe(projectors: readonly Projector[], sliceSize: number, signal: AbortSignal) {
    const { feed, registry, snapshots } = this.options;
    const aggregates = projectors.flatMap(({ projection }) => projection.aggregates ?? []);
    const after = listRunningPositions(projectors).reduce((a, b) => (a < b ? a : b));
    return {
      slices: feed.subscribe({ after, signal, batchSize: sliceSize }),
      preparation: new Preparation(feed, registry, aggregates, snapshots),
    };
  }
}

const withSlice = (batch: Batch | undefined, { events, through, caughtUp }: FeedBatch): Batch => ({
  through,
  caughtUp,
  eventCount: (batch?.eventCount ?? 0) + events.length,
  startedAt: batch?.startedAt ?? performance.now(),
});

/** The positions of the running projectors, or of all if none runs. Nothing is read for one that has stopped. */
export function listRunningPositions(projectors: readonly Projector[]): Position[] {
  const running = projectors.filter((projector) => projector.running);
  return (running.length > 0 ? running : projectors).map(({ position }) => position);
}
