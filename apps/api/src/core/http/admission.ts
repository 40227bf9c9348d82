import type { FastifyInstance, FastifyRequest } from 'fastify';
import { Fault } from './fault';
import { sendFault } from './respond';

/** After this many milliseconds, a refusal is better than more waiting. */
const maxWaitMs = 5_000;

/** A turn starts at most this many requests. Their commands share a commit, and a batch of the processes. */
const maxRequestsInTurn = 32;

/** A turn starts no request after this many milliseconds. */
const turnMs = 10;

/** Health and metrics are always answered, above all on an overloaded server. */
const isForOperators = ({ routeOptions: { url = '' } }: FastifyRequest): boolean =>
  url.startsWith('/health/') || url === '/metrics';

interface WaitingRequest {
  readonly since: number;
  readonly start: () => void;
  readonly refuse: () => void;
}

/**
 * Starts a few requests in each turn of the event loop. Otherwise a thousand requests that arrive together would all be
 * answered before anything else happens. With only one, each command would have a commit of its own. A request that has
 * waited too long is refused, because the server is overloaded.
 */
export function takeInTurn(server: FastifyInstance, now: () => number = () => performance.now()): void {
  const queue: WaitingRequest[] = [];
  let isTurnPlanned = false;
  let turnEndsAt = 0;

  const refuseOverdue = (): void => {
    while (queue[0] && now() - queue[0].since > maxWaitMs) queue.shift()?.refuse();
  };
  const startNext = (): void => {
    refuseOverdue();
    queue.shift()?.start();
  };
  const beginTurn = (): void => {
    turnEndsAt = now() + turnMs;
    startNext();
  };
  const continueTurn = (): void => {
    if (now() < turnEndsAt) startNext();
  };
  // Each request is started in a callback of its own. So its synchronous work is done before the next callback reads
  // the time.
  const planTurn = (): void => {
    isTurnPlanned = queue.length > 0;
    if (!isTurnPlanned) return;
    const requestsInTurn = Math.min(queue.length, maxRequestsInTurn);
    setImmediate(beginTurn);
    for (let step = 1; step < requestsInTurn; step++) setImmediate(continueTurn);
    setImmediate(planTurn);
  };

  server.addHook('onRequest', (request, reply, done) => {
    if (isForOperators(request)) return done();
    const refuse = () =>
      request.routeOptions.config.isPage ? done(overloaded) : sendFault(request, reply, overloaded);
    queue.push({ since: now(), start: done, refuse });
    if (!isTurnPlanned) planTurn();
  });
}

const overloaded = new Fault('OVERLOADED', 'This server is overloaded. Nothing was done. Try again in a moment.', 503, {
  retryAfter: 1,
});
