import { setTimeout as sleep } from 'node:timers/promises';

const longestWithReadersMs = 20;
const longestMs = 250;
/** With fewer events in a transaction, a longer rest would save little. */
const manyEvents = 10;

/**
 * The pause of the projections at the end of the log. Commits accumulate meanwhile, so that few large transactions
 * replace many small ones.
 */
export class Rest {
  private readers = new AbortController();

  /** Called when a reader waits for events. */
  end(): void {
    this.readers.abort();
  }

  /** While readers wait or little happens, it rests for as long as it worked. */
  async take(workedMs: number, events: number): Promise<void> {
    this.readers = new AbortController();
    await sleep(Math.min(workedMs, longestWithReadersMs));
    if (events >= manyEvents) await sleep(longestMs, undefined, { signal: this.readers.signal }).catch(() => undefined);
  }
}
