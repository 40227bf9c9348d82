// Runs all processes while a server runs.
import { setImmediate as nextTurn } from 'node:timers/promises';
import type { EventRegistry } from '@jointly/kernel';
import { ChangeSignal, retryTransientFaults, type EventFeed, type Position } from '@jointly/event-store';
import { Follower, type ProcessStatus } from './follower';
import type { Process } from './process';
import type { ProcessDatabase } from './process-database';
import { readEvents } from './read-events';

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
  const { feed, registry, database, processes, onFault } = options;
  const followers = processes.map((process) => new Follower(process, database, registry, feed, onFault));
  for (const follower of followers) await follower.resume();

  const runner = new ProcessRunner(followers, options);
  const running = runner.run();
  return {
    status: () => followers.map(({ status }) => status),
    reached: (last, patience) => runner.waitForPosition(last, patience),
    settled: () => runner.waitUntilSettled(),
    async stop() {
      runner.abort();
      await running;
    },
  };
}

/** Reads the feed once for all processes, and gives each batch to one follower after the other. */
class ProcessRunner {
  private readonly stopping = new AbortController();
  /** It is notified after each batch, and when the run has ended. */
  private readonly progress = new ChangeSignal();

  constructor(
    private readonly followers: readonly Follower[],
    private readonly options: ProcessesOptions,
  ) {}

  /** Follows the feed until `abort` is called. A fault that will not pass by itself stops all processes. */
  async run(): Promise<void> {
    try {
      await this.retryUntilDone(() => this.followFeed());
    } catch (error) {
      if (this.stopping.signal.aborted) return;
      for (const follower of this.activeFollowers) follower.fail(error);
    } finally {
      this.progress.notify();
    }
  }

  abort(): void {
    this.stopping.abort();
  }

  async waitForPosition(last: () => Position, patience?: number): Promise<void> {
    const { signal } = this.stopping;
    const until = patience === undefined ? Infinity : Date.now() + patience;
    const isAnyBehind = (): boolean => this.activeFollowers.some(({ position }) => position < last());
    while (!signal.aborted && Date.now() < until && isAnyBehind()) {
      const remainingMs = patience === undefined ? undefined : until - Date.now();
      await this.progress.waitForChange(signal, remainingMs);
    }
  }

  /** Handling events may append new ones. So this waits again until the end of the log stays where it is. */
  async waitUntilSettled(): Promise<void> {
    const { feed } = this.options;
    for (;;) {
      const head = await feed.head();
      await this.waitForPosition(() => head);
      if (this.stopping.signal.aborted || (await feed.head()) === head) return;
    }
  }

  private get activeFollowers(): Follower[] {
    return this.followers.filter(({ stopped }) => !stopped);
  }

  private async followFeed(): Promise<void> {
    const { feed, after: readyToBegin, batchSize = defaultBatchSize } = this.options;
    const { signal } = this.stopping;
    await readyToBegin;
    const positions = this.activeFollowers.map(({ position }) => position);
    const head = await feed.head();
    const lowestPosition = positions.reduce((a, b) => (a < b ? a : b), head);
    for await (const batch of feed.subscribe({ after: lowestPosition, signal, batchSize })) {
      const readBatch = readEvents(batch, this.options.registry);
      for (const follower of this.activeFollowers) {
        await follower.apply(readBatch, signal);
        // Reading and handling may both finish without waiting. Without this pause, no request would be answered until
        // the end of the log is reached.
        if (!batch.caughtUp) await nextTurn();
      }
      // Some of the batch may not be done. It is repeated at the next start.
      if (signal.aborted) return;
      await this.retryUntilDone(() => this.saveCheckpoints());
      if (signal.aborted) return;
      for (const follower of this.activeFollowers) follower.finish(batch);
      this.progress.notify();
    }
  }

  private saveCheckpoints(): void {
    this.options.database.inTransaction(() => {
      for (const follower of this.activeFollowers) follower.saveCheckpoint();
    });
  }

  /** Repeats the work while its fault may pass by itself. The status of each process shows the fault meanwhile. */
  private retryUntilDone(work: () => Promise<void> | void): Promise<void> {
    return retryTransientFaults(work, this.stopping.signal, (error) => {
      for (const follower of this.activeFollowers) follower.reportRetry(error);
    });
  }
}
