// One running subscription, as an async iterator from which graphql-ws takes the answers. A subscription is either a
// value, which is sent whenever it has changed, or a feed, which is sent page by page after a cursor.
import { createHash } from 'node:crypto';
import type { ExecutionResult } from 'graphql';
import type { Progress } from '../../core/graphql/context';
import type { Turns } from './turns';

/** Where a subscription stands. Only a feed has a `cursor`. */
export interface Place {
  readonly cursor: string | undefined;
  /** Whether nothing has been sent yet. */
  readonly isFirst: boolean;
}

/** Computes the present answer. Only a feed has `progress`. Returns undefined if the server can't answer yet. */
export type Read = (place: Place) => Promise<{ result: ExecutionResult; progress?: Progress } | undefined>;

type Next = IteratorResult<ExecutionResult, undefined>;

const ended: Next = { done: true, value: undefined };

/**
 * Reads the answer again when it may be outdated, and sends it only if it differs from the last answer. So a subscriber
 * learns nothing about changes that the subscriber may not see. The next answer is read only after graphql-ws has asked
 * for it, so no messages pile up.
 */
export class Watch implements AsyncIterableIterator<ExecutionResult, undefined> {
  /** Whether it has to be read again at the next periodic check (`Subscribers.beat`), even if the log has not grown. */
  wantsNextBeat = false;
  private isOutdated = true;
  private isReading = false;
  private hasEnded = false;
  /** Set while graphql-ws waits for the next answer. It settles the promise that `next` has returned. */
  private client: { resolve(next: Next): void; reject(error: unknown): void } | undefined;
  private lastSent: string | undefined;
  private cursor: string | undefined;

  constructor(
    readonly cost: number,
    private readonly read: Read,
    private readonly turns: Turns,
    private readonly onEnd: () => void,
  ) {}

  outdate(): void {
    this.wantsNextBeat = false;
    this.isOutdated = true;
    this.queue();
  }

  next(): Promise<Next> {
    if (this.hasEnded) return Promise.resolve(ended);
    return new Promise((resolve, reject) => {
      this.client = { resolve, reject };
      this.queue();
    });
  }

  async return(): Promise<Next> {
    this.hasEnded = true;
    this.client?.resolve(ended);
    this.onEnd();
    return ended;
  }

  [Symbol.asyncIterator](): this {
    return this;
  }

  private queue(): void {
    if (this.isOutdated && this.client && !this.isReading) this.turns.add(this.refresh);
  }

  private readonly refresh = async (): Promise<void> => {
    if (this.hasEnded) return;
    this.isOutdated = false;
    this.isReading = true;
    try {
      const { cursor, lastSent } = this;
      const answer = await this.read({ cursor, isFirst: cursor === undefined && lastSent === undefined });
      if (!answer) this.wantsNextBeat = true;
      else if (answer.progress) this.takePage(answer.result, answer.progress);
      else this.takeValue(answer.result);
    } catch (error) {
      this.client?.reject(error);
      await this.return();
    }
    this.isReading = false;
    this.queue();
  };

  private takeValue(result: ExecutionResult): void {
    const hash = createHash('sha256').update(JSON.stringify(result)).digest('base64');
    if (hash === this.lastSent) return;
    this.lastSent = hash;
    // A changed value is read again at the next beat. So a value that changes with the clock is sent at every beat, and
    // the timing of its messages does not reveal when somebody else acts.
    this.wantsNextBeat = true;
    this.send(result);
  }

  /** The first page is sent even if it is empty, so that the reader has a cursor. */
  private takePage(result: ExecutionResult, { cursor, isEmpty, hasMore }: Progress): void {
    if (!isEmpty || this.cursor === undefined) this.send(result);
    this.cursor = cursor;
    this.isOutdated ||= hasMore;
  }

  private send(value: ExecutionResult): void {
    this.client?.resolve({ value });
    this.client = undefined;
  }
}
