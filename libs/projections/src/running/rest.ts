import { setTimeout as sleep } from 'node:timers/promises';

const maxShortRestMs = 20;
const maxLongRestMs = 250;
/** With fewer events in a transaction, a longer rest would save little. */
const manyEvents = 10;

/**
 * The pause of the projections at the end of the log. Commits accumulate meanwhile, so that few large transactions
 * replace many small ones.
 */
export class Rest {
  private readers = new AbortController();

  /** Ends the long rest. It is called when a reader waits for events. */
  end(): void {
    this.readers.abort();
  }

  /**
   * Takes a short rest, as long as the batch's work took but 20 ms at most. After a batch of many events, a long rest
   * follows, which ends as soon as a reader waits.
   */
  async take(workedMs: number, eventCount: number): Promise<void> {
    this.readers = new AbortController();
    await sleep(Math.min(workedMs, maxShortRestMs));
    if (eventCount < manyEvents) return;
    const noResult = undefined;
    const longRest = sleep(maxLongRestMs, noResult, { signal: this.readers.signal });
    // An aborted sleep rejects, which is no fault here.
    await longRest.catch(() => undefined);
  }
}
