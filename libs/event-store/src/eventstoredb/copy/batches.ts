import { setImmediate as nextTurn } from 'node:timers/promises';
import type { FeedItem } from './feed';

/** The most items that may wait. While there are more, the feed is not read further. */
const maxWaiting = 500;

export interface BatchesOptions {
  /** Awaited before a batch is committed. */
  beforeCommit(items: readonly FeedItem[]): Promise<void>;
  commit(items: readonly FeedItem[]): void;
  onFault(fault: Error): void;
}

/**
 * Collects the items of a subscription to EventStoreDB, and commits them in batches to the local copy of the log. Items
 * that arrive while a batch waits for `beforeCommit` form the next batch.
 */
export class Batches {
  private items: FeedItem[] = [];
  private runningCommit: Promise<void> | undefined;
  private isStopped = false;

  constructor(private readonly options: BatchesOptions) {}

  /** Queues an item for the next batch. Resolves when there is room for more items. */
  async add(item: FeedItem): Promise<void> {
    this.items.push(item);
    this.runningCommit ??= this.commitAll();
    if (this.items.length >= maxWaiting) await this.runningCommit;
  }

  /** Resolves when everything that arrived is committed, or its fault was reported. */
  async finish(): Promise<void> {
    await this.runningCommit;
  }

  /** Stops committing. */
  stop(): void {
    this.isStopped = true;
  }

  private async commitAll(): Promise<void> {
    try {
      while (this.items.length > 0) {
        await nextTurn(); // items that arrive in the same turn of the event loop are written together
        const batch = this.items;
        this.items = [];
        await this.options.beforeCommit(batch);
        if (this.isStopped) return;
        this.options.commit(batch);
      }
    } catch (fault) {
      this.isStopped = true;
      this.options.onFault(fault as Error);
    } finally {
      this.runningCommit = undefined;
    }
  }
}
