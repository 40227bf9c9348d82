import { performance } from 'node:perf_hooks';
import { setTimeout as pause } from 'node:timers/promises';
import { clamp } from 'es-toolkit';

/** A turn starts no further job after this many milliseconds. A rest between turns lasts at least as long. */
const turnMs = 5;

/**
 * A turn waits at most this long for its jobs. A slower job, such as one that waits for a read model, continues in the
 * background.
 */
const maxWaitForJobMs = 50;

const maxRestMs = 1_000;

/** The rest after a turn lasts this many times as long as the turn: 5 ms of work earn 5 ms or 250 ms of rest. */
const restFactor = { idle: 1, busy: 50 };

/** The server is busy if other work took this share of the last rest. */
const busyUtilization = 0.2;

/** Waits for some time. With `ref: false`, the timer does not keep the process alive. */
function rest(milliseconds: number): Promise<void> {
  const noResult = undefined;
  return pause(milliseconds, noResult, { ref: false });
}

/**
 * A queue for the work of subscriptions. It runs jobs in short turns, in the order in which they came, and rests
 * between turns. The jobs get up to half of the main thread while it has nothing else to do, and 2 % while it answers
 * requests. So subscribers never hold up a command.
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
    let lastTurnMs = 0;
    let wasBusy = false;
    while (this.waiting.size > 0) {
      const factor = wasBusy ? restFactor.busy : restFactor.idle;
      const restMs = clamp(lastTurnMs * factor, turnMs, maxRestMs);
      const beforeRest = performance.eventLoopUtilization();
      await rest(restMs);
      wasBusy = performance.eventLoopUtilization(beforeRest).utilization > busyUtilization;
      lastTurnMs = await this.takeTurn();
    }
    this.isRunning = false;
  }

  /** Runs waiting jobs until the turn is over. Resolves to the milliseconds in which the thread worked. */
  private async takeTurn(): Promise<number> {
    const before = performance.eventLoopUtilization();
    const end = performance.now() + turnMs;
    const timeout = rest(maxWaitForJobMs);
    for (const job of this.waiting) {
      this.waiting.delete(job);
      await Promise.race([job(), timeout]);
      if (performance.now() > end) break;
    }
    return performance.eventLoopUtilization(before).active;
  }
}
