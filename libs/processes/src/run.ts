// Runs all processes while a server runs.
import { setImmediate as nextTurn } from 'node:timers/promises';
import type { EventRegistry } from '@jointly/kernel';
import { ChangeSignal, retryTransientFaults, type EventFeed, type Position } from '@jointly/event-store';
import { Follower, type ProcessStatus } from './follower';
import type { Process } from './process';
import type { ProcessDatabase } from './process-database';

export interface ProcessesOptions {
  readonly feed: EventFeed;
  readonly registry: EventRegistry;
  readonly database: ProcessDatabase;
  readonly processes: readonly Process[];
  /** Called when a process has stopped for good. The others go on. */
  readonly onFault: (status: ProcessStatus, error: unknown) => void;
  /** Nothing is read before this resolves, so that a server accepts requests first and catches up afterwards. */
  readonly after?: Promise<void> | undefined;
  /** The most events between two checkpoints. */
  readonly batchSize?: number;
}

export interface RunningProcesses {
  status(): readonly ProcessStatus[];
  /**
   * Resolves when everything on the log is handled, including the consequences. Processes that have stopped are
   * ignored.
   */
  settled(): Promise<void>;
  /** Resolves when the log is handled up to `last()`, which may grow meanwhile, or after `patience` milliseconds. */
  reached(last: () => Position, patience?: number): Promise<void>;
  /** Resolves when no event is being handled any more. */
  stop(): Promise<void>;
}

const defaultBatchSize = 200;

/**
 * Runs all processes over the feed, each from its own checkpoint. Each event is handled at least once, in the order of
 * the log.
 */
export async function startProcesses(options: ProcessesOptions): Promise<RunningProcesses> {
  const { feed, registry, database, processes, onFault, after: begin, batchSize = defaultBatchSize } = options;
  const followers = processes.map((process) => new Follower(process, database, registry, feed, onFault));
  for (const follower of followers) await follower.resume();
  const stopping = new AbortController();
  const progress = new ChangeSignal();
  const activeFollowers = (): Follower[] => followers.filter(({ stopped }) => !stopped);

  const followOnce = async (): Promise<void> => {
    await begin;
    const positions = activeFollowers().map(({ position }) => position);
    const lowestPosition = positions.reduce((a, b) => (a < b ? a : b), await feed.head());
    for await (const batch of feed.subscribe({ after: lowestPosition, signal: stopping.signal, batchSize })) {
      for (const follower of activeFollowers()) {
        await follower.apply(batch, stopping.signal);
        // Reading and handling may both finish without waiting. Without this pause, no request would be answered until
        // the end of the log is reached.
        if (!batch.caughtUp) await nextTurn();
      }
      // Some of the batch may not be done. It is repeated at the next start.
      if (stopping.signal.aborted) return;
      await retryTransientFaults(saveCheckpoints, stopping.signal, retry);
      if (stopping.signal.aborted) return;
      for (const follower of activeFollowers()) follower.finish(batch);
      progress.notify();
    }
  };
  const saveCheckpoints = (): void =>
    database.inTransaction(() => activeFollowers().forEach((follower) => follower.saveCheckpoint()));
  const retry = (error: Error): void => activeFollowers().forEach((follower) => follower.reportRetry(error));
  const running = retryTransientFaults(followOnce, stopping.signal, retry)
    .catch((error: unknown) => {
      if (!stopping.signal.aborted) activeFollowers().forEach((follower) => follower.fail(error));
    })
    .finally(() => progress.notify());

  const reached: RunningProcesses['reached'] = async (last, patience) => {
    const until = patience === undefined ? Infinity : Date.now() + patience;
    while (
      !stopping.signal.aborted &&
      Date.now() < until &&
      activeFollowers().some(({ position }) => position < last())
    )
      await progress.waitForChange(stopping.signal, patience && until - Date.now());
  };

  return {
    status: () => followers.map(({ status }) => status),
    reached,
    async settled() {
      for (;;) {
        const head = await feed.head();
        await reached(() => head);
        if (stopping.signal.aborted || (await feed.head()) === head) return;
      }
    },
    async stop() {
      stopping.abort();
      await running;
    },
  };
}
