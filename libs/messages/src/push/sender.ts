// Hands notifications to push services, and remembers how each service has answered. A push service is the server of a
// browser's maker that delivers notifications to its devices. A browser's `Subscription` has its address there.
import type { KeyObject } from 'node:crypto';
import { setImmediate as turn } from 'node:timers/promises';
import { memoize, Semaphore } from 'es-toolkit';
import { post } from '../post';
import { PushRequests, type Push } from './request';
import { findPushService } from './services';
import type { Subscription } from './subscription';

export type PushOutcome =
  /** GONE means that the subscription has ended. NOT_TRIED is for a push that waited too long for its turn. */
  | { readonly result: 'SENT' | 'GONE' | 'NOT_TRIED' }
  | { readonly result: 'FAILED'; readonly why: string; readonly retryAfterSeconds?: number };

/** The most open requests to one service. With answers after 200 ms, that is 320 notifications a second. */
const mostAtOnce = 64;

/** A push that has waited this many milliseconds for its turn is not sent. So each has its outcome within 75 seconds. */
const longestWait = 60_000;

/** A failure is reported until the same service takes a notification, or for this many milliseconds. */
const faultLifetime = 86_400_000;

export class PushSender {
  /** When a service last took a notification from this server. */
  lastSentAt: Date | undefined;
  private readonly requests: PushRequests;
  /** Limits the open requests for each service separately, so that a slow one holds up no other. */
  private readonly placesAt = memoize((_service: string) => new Semaphore(mostAtOnce));
  private readonly failures = new Map<string, { readonly why: string; readonly at: number }>();
  private readonly ending = new AbortController();
  private lastTurn: Promise<unknown> = Promise.resolve();

  constructor(
    readonly services: readonly string[],
    key: KeyObject,
    publicUrl: string | undefined,
  ) {
    this.requests = new PushRequests(key, publicUrl);
  }

  get publicKey(): string {
    return this.requests.publicKey;
  }

  /** Why the newest notification failed, for each service at which it did. */
  get faults(): string[] {
    return [...this.failures.values()].filter(({ at }) => Date.now() < at + faultLifetime).map(({ why }) => why);
  }

  /** Returns undefined if the subscription is at none of the allowed services. */
  findService({ endpoint }: Subscription): string | undefined {
    return findPushService(endpoint, this.services);
  }

  /** Never throws. The list of services is checked again, since it may have changed since the browser subscribed. */
  async send(subscription: Subscription, push: Push): Promise<PushOutcome> {
    const service = this.findService(subscription);
    if (!service) return { result: 'NOT_TRIED' };
    const latestStart = Date.now() + longestWait;
    const places = this.placesAt(service);
    await places.acquire();
    try {
      await this.takeTurn();
      if (Date.now() > latestStart || this.ending.signal.aborted) return { result: 'NOT_TRIED' };
      return this.note(service, await this.post(service, subscription, push));
    } finally {
      places.release();
    }
  }

  /** Gives up all notifications that have no outcome yet. */
  end(): void {
    this.ending.abort();
  }

  /**
   * Lets one notification go ahead in each turn of the event loop. Encrypting one takes about a millisecond, so a long
   * queue would otherwise keep the server from answering requests.
   */
  private takeTurn(): Promise<unknown> {
    this.lastTurn = this.lastTurn.then(() => turn());
    return this.lastTurn;
  }

  private async post(service: string, subscription: Subscription, push: Push): Promise<PushOutcome> {
    const name = `The push service ${service}`;
    try {
      const { url, headers, body } = this.requests.build(subscription, push);
      const { status, retryAfter } = await post(url, headers, body, { name, signal: this.ending.signal });
      if (status < 300) return { result: 'SENT' };
      if (status === 404 || status === 410) return { result: 'GONE' };
      // The service's own words are left out, since they may repeat the subscription's secret address.
      const why = `${name} answered ${status}. ${adviseOn(status)}`;
      return { result: 'FAILED', why, retryAfterSeconds: readRetryAfter(retryAfter) };
    } catch (error) {
      if (this.ending.signal.aborted) return { result: 'NOT_TRIED' };
      return { result: 'FAILED', why: `${(error as Error).message} Check that the server may connect to it.` };
    }
  }

  private note(service: string, outcome: PushOutcome): PushOutcome {
    if (outcome.result === 'FAILED') this.failures.set(service, { why: outcome.why, at: Date.now() });
    if (outcome.result === 'SENT' || outcome.result === 'GONE') this.failures.delete(service);
    if (outcome.result === 'SENT') this.lastSentAt = new Date();
    return outcome;
  }
}

const adviseOn = (status: number): string =>
  status === 401 || status === 403
    ? 'Check the server’s clock and JOINTLY_PUBLIC_URL.'
    : 'The notification is tried again later.';

/** The header has a number of seconds, or a date. */
function readRetryAfter(header = ''): number {
  const seconds = /^\d+$/.test(header) ? Number(header) : (Date.parse(header) - Date.now()) / 1_000;
  return seconds > 0 ? Math.ceil(seconds) : 0;
}
