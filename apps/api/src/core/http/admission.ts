import type { FastifyInstance, FastifyRequest } from 'fastify';
import { Fault } from './fault';
import { sendFault } from './respond';

/** After this many milliseconds, a refusal is better than more waiting. */
const maxWaitMs = 5_000;

/** A turn starts at most this many requests. Their commands share a commit, and a batch of the processes. */
const mostInTurn = 32;

/** A turn starts no request after this many milliseconds. */
const turnMs = 10;

/** Health and metrics are always answered, above all on an overloaded server. */
const isForOperators = ({ routeOptions: { url = '' } }: FastifyRequest): boolean =>
  url.startsWith('/health/') || url === '/metrics';

interface Waiting {
  readonly since: number;
  readonly take: () => void;
  readonly refuse: () => void;
}

/**
 * Starts a few requests in each turn of the event loop. Otherwise a thousand requests that arrive together would all be
 * answered before anything else happens. With only one, each command would have a commit of its own. A request that has
 * waited too long is refused, because the server is overloaded.
 */
export function takeInTurn(server: FastifyInstance, now: () => number = () => performance.now()): void {
  const queue: Waiting[] = [];
  let hasTurn = false;
  const takeNext = (): void => {
    while (queue.length > 0 && now() - queue[0]!.since > maxWaitMs) queue.shift()!.refuse();
    queue.shift()?.take();
  };
  // Each step is a callback of its own, so a request has done what it can do at once before the next step looks at the time.
  const planTurn = (): void => {
    hasTurn = queue.length > 0;
    if (!hasTurn) return;
    let end: number;
    setImmediate(() => {
      end = now() + turnMs;
      takeNext();
    });
    for (let step = 1; step < Math.min(queue.length, mostInTurn); step++) setImmediate(() => now() < end && takeNext());
    setImmediate(planTurn);
  };
  server.addHook('onRequest', (request, reply, done) => {
    if (isForOperators(request)) return done();
    const refuse = () =>
      request.routeOptions.config.isPage ? done(overloaded) : sendFault(request, reply, overloaded);
    queue.push({ since: now(), take: done, refuse });
    if (!hasTurn) planTurn();
  });
}

const overloaded = new Fault('OVERLOADED', 'This server is overloaded. Nothing was done. Try again in a moment.', 503, {
  retryAfter: 1,
});
