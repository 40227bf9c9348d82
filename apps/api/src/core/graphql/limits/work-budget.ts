import { LRUCache } from 'lru-cache';
import { upToEntries } from '@jointly/kernel';
import type { TokenHolder } from '@jointly/installation';
import { Fault } from '../../http/fault';
import { costOfMillisecond } from './cost';

/**
 * People who are not signed in share the work budget of one person, so that guessing codes can't slow the server down.
 */
export const anonymousHolder: TokenHolder = { issuer: 'urn:jointly:code', subject: 'nobody' };

/**
 * For how many milliseconds a person can save up unused budget, in order to ask for much at once. The console's pages
 * have a separate, larger budget: a download is a hundred queries, and each is charged for its worst case.
 */
const saveUpMs = { requests: 60_000, pages: 600_000 };

/**
 * Limits what each person can ask of the server. Every request is charged to a budget that refills steadily. With a
 * share of 100 ms a second, a request that costs 5 ms is refilled after 50 ms. A request is refused if the budget would
 * then need longer than `saveUpMs` to be full again.
 */
export class WorkBudget {
  /** When the budget of each person will be full again. */
  private readonly fullAt = new LRUCache<string, number>(upToEntries(100_000));

  /** @param share milliseconds of one core in each second */
  constructor(
    private readonly share: number,
    private readonly now: () => number = () => performance.now(),
  ) {}

  /** @throws Fault RATE_LIMITED if the budget is too small; nothing is charged then */
  spend({ issuer, subject }: TokenHolder, cost: number, isPage = false): void {
    const person = JSON.stringify([issuer, subject, isPage]);
    const now = this.now();
    const refillMs = (cost / costOfMillisecond / this.share) * 1_000;
    const fullAt = Math.max(now, this.fullAt.get(person) ?? 0) + refillMs;
    const overdraftMs = fullAt - now - (isPage ? saveUpMs.pages : saveUpMs.requests);
    const waitSeconds = Math.ceil(overdraftMs / 1_000);
    if (waitSeconds > 0) throw rateLimited(waitSeconds);
    this.fullAt.set(person, fullAt);
  }
}

const rateLimited = (retryAfter: number): Fault =>
  new Fault(
    'RATE_LIMITED',
    `You have used up your share of this server’s time. Nothing was done. Continue in ${retryAfter} s, and send fewer requests.`,
    429,
    { retryAfter },
  );
