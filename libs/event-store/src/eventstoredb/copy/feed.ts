import type { AllStreamSubscription, Position as WirePosition } from '@eventstore/db-client';
import type { Recorded } from '../client/wire-event';

export type { WirePosition };

/**
 * -1 in 64 bits, which means "no position". Servers 24.10.0 to 24.10.4 may send it as a checkpoint. Continuing from
 * there would skip everything.
 */
export const noPosition = 2n ** 64n - 1n;

/**
 * One thing that a subscription to EventStoreDB delivers: an event, a checkpoint that says how far the server has read
 * its log, or the notice that the subscription has reached the end of the log.
 */
export type FeedItem =
  | { readonly event?: Recorded }
  | { readonly checkpoint: WirePosition }
  | { readonly caughtUp: true };

/** A running subscription that can be iterated over. */
export class Feed implements AsyncIterable<FeedItem> {
  constructor(
    private readonly subscription: AllStreamSubscription,
    /** Gives an event the name that its stream has in this log, without the namespace on the server. */
    private readonly withoutNamespace: (event: Recorded) => Recorded,
  ) {
    // The iterator throws the error. Without a listener here, the error would end the process.
    subscription.on('error', () => undefined);
    subscription.on('caughtUp', () => void subscription.push({ caughtUp: true }));
  }

  async *[Symbol.asyncIterator](): AsyncGenerator<FeedItem> {
    for await (const item of this.subscription as AsyncIterable<FeedItem>)
      yield 'event' in item && item.event ? { event: this.withoutNamespace(item.event) } : item;
  }

  /** Ends the iteration by throwing `fault`. */
  break(fault: Error): void {
    this.subscription.destroy(fault);
  }

  close(): void {
    void this.subscription.unsubscribe().catch(() => undefined);
  }
}
