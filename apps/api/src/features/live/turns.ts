import { performance } from 'node:perf_hooks';
import { setTimeout as pause } from 'node:timers/promises';

/** In milliseconds. A job that waits for a read model goes on beside the next ones. */
const turnLength = 5;
const longestWaitForJob = 50;
const longestRest = 1_000;

/** How many times as long as a turn the rest after it lasts. */
const restFactor = { idle: 1, busy: 50 };

/** The server is busy if other work took this share of the last rest. */
const busyFrom = 0.2;

const rest = (milliseconds: number): Promise<void> => pause(milliseconds, undefined, { ref: false });

/**
 * Does jobs in short turns, in the order in which they came. They get up to half of the main thread while it has nothing
 * else to do, and 2 % while it answers requests. So subscribers never hold up a command.
 */
export class Turns {
  private readonly waiting = new Set<() => Promise<void>>();
  private isRunning = false;

  /** A job that waits already keeps its place. Jobs must not throw. */
  add(job: () => Promise<void>): void {
    this.waiting.add(job);
    if (!this.isRunning) void this.run();
  }

  private async run(): Promise<void> {
    this.isRunning = true;
    for (let worked = 0, factor = restFactor.idle; this.waiting.size > 0; worked = await this.takeTurn()) {
      const before = performance.eventLoopUtilization();
      await rest(Math.min(longestRest, Math.max(turnLength, worked * factor)));
      factor = performance.eventLoopUtilization(before).utilization > busyFrom ? restFactor.busy : restFactor.idle;
    }
    this.isRunning = false;
  }

  /** Resolves to the milliseconds in which the thread worked. */
  private async takeTurn(): Promise<number> {
    const before = performance.eventLoopUtilization();
    const end = performance.now() + turnLength;
    const timeout = rest(longestWaitForJob);
    for (const job of this.waiting) {
      this.waiting.delete(job);
      await Promise.race([job(), timeout]);
      if (performance.now() > end) break;
    }
    return performance.eventLoopUtilization(before).active;
  }
}
