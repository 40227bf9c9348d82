// Queues incoming requests and starts them in small batches, one batch in each turn of the event loop. This keeps the
// server responsive in a rush, and lets it refuse requests when it is overloaded.
import type { FastifyInstance, FastifyRequest } from 'fastify';
import { Fault } from './fault';
import { sendFault } from './respond';

/** After this many milliseconds, a refusal is better than more waiting. */
const maxWaitMs = 5_000;

/** A turn starts at most this many requests. Their commands are written to the log in one commit. */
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
 * Adds the hook that queues requests. Without the queue, a thousand requests that arrive together would all be answered
 * before anything else happens. With only one request in each turn, each command would need a commit of its own. A
 * request that has waited too long is refused as OVERLOADED.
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
    // A route of the console has its own error handler, which answers with a page.
    const refuse = () =>
      request.routeOptions.config.isPage ? done(overloadedFault) : sendFault(request, reply, overloadedFault);
    queue.push({ since: now(), start: done, refuse });
    if (!isTurnPlanned) planTurn();
  });
}

const overloadedFault = new Fault(
  'OVERLOADED',
  'This server is overloaded. Nothing was done. Try again in a moment.',
  503,
  {
    retryAfter: 1,
  },
);
