import { onAbort } from './on-abort';
import type { EventFeed, FeedBatch, Position } from './port';

/** Wakes everybody who waits for the next commit. */
export class ChangeSignal {
  private waiting = new Set<() => void>();

  notify(): void {
    for (const wake of this.waiting) wake();
  }

  /** Resolves at the next call of `notify`, when `signal` aborts, or after `patience` milliseconds if given. */
  waitForChange(signal: AbortSignal, patience?: number): Promise<void> {
    return new Promise((resolve) => {
      const wake = (): void => {
        this.waiting.delete(wake);
        stopListening();
        clearTimeout(timer);
        resolve();
      };
      const timer = patience === undefined ? undefined : setTimeout(wake, patience).unref();
      this.waiting.add(wake);
      const stopListening = onAbort(signal, wake);
      if (signal.aborted) wake();
    });
  }
}

/** What an adapter provides for `follow`. */
export interface Source {
  /**
   * Returns at most `limit` events after a position. It is synchronous, so that no commit can happen between reading
   * and waiting.
   */
  read(after: Position, limit: number): FeedBatch;
  /** The signal that is notified after every commit. */
  readonly bell: ChangeSignal;
  /** The milliseconds after which `follow` reads again without a signal, in case one gets lost. */
  readonly patience?: number;
}

/**
 * Delivers one batch after another, at the speed of the reader, and waits at the end of the log. The first batch is
 * delivered even if it is empty, so that a subscriber knows that it has reached the end.
 */
export async function* follow(
  { read, bell, patience }: Source,
  { after, signal, batchSize = 500 }: { after: Position; signal: AbortSignal; batchSize?: number },
): AsyncGenerator<FeedBatch> {
  let reportedEnd = false;
  while (!signal.aborted) {
    const batch = read(after, batchSize);
    if (batch.events.length === 0 && reportedEnd) {
      await bell.waitForChange(signal, patience);
      continue;
    }
    reportedEnd = batch.caughtUp;
    after = batch.through;
    yield batch;
  }
}

const neverAborted = new AbortController().signal;

/** Delivers the events that exist now, then ends. */
export async function* upToHead(feed: EventFeed, after: Position): AsyncGenerator<FeedBatch> {
  for await (const batch of feed.subscribe({ after, signal: neverAborted })) {
    yield batch;
    if (batch.caughtUp) return;
  }
}
