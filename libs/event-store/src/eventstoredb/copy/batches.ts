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
 * Collects the items of a feed and commits them in batches. Items that arrive while a batch is waiting form the next
 * one.
 */
export class Batches {
  private items: FeedItem[] = [];
  private working: Promise<void> | undefined;
  private discarded = false;

  constructor(private readonly options: BatchesOptions) {}

  /** Resolves when there is room for more. */
  async add(item: FeedItem): Promise<void> {
    this.items.push(item);
    this.working ??= this.commitAll();
    if (this.items.length >= maxWaiting) await this.working;
  }

  /** Resolves when everything that arrived is committed, or its fault was reported. */
  async finish(): Promise<void> {
    await this.working;
  }

  /** Stops committing. */
  stop(): void {
    this.discarded = true;
  }

  private async commitAll(): Promise<void> {
    try {
      while (this.items.length > 0) {
        await nextTurn(); // items that arrive in the same turn of the event loop are written together
        const batch = this.items;
        this.items = [];
        await this.options.beforeCommit(batch);
        if (this.discarded) return;
        this.options.commit(batch);
      }
    } catch (fault) {
      this.discarded = true;
      this.options.onFault(fault as Error);
    } finally {
      this.working = undefined;
    }
  }
}
