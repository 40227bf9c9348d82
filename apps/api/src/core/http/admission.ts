// Queues incoming requests and starts them in small batches, one batch in each turn of the event loop. This keeps the
// server responsive in a rush, and lets it refuse requests when it is overloaded.
import { clamp } from 'es-toolkit';
import type { FastifyInstance, FastifyRequest } from 'fastify';
import { Fault } from './fault';
import { sendFault } from './respond';

/** After this many milliseconds, a refusal is better than more waiting. */
const maxWaitMs = 5_000;

/** A turn starts at most this many requests. Their commands are written to the log in one commit. */
const maxRequestsInTurn = 32;

/** A turn starts as many requests as are expected to take this many milliseconds. */
const turnMs = 20;

/** A few quick requests say little about the next ones, so a batch is at most this many times as large as the last. */
const maxGrowth = 4;

/** After this many milliseconds without requests, the last batch says nothing about the next one. */
const pauseMs = 1_000;

function chooseBatchSize(lastSize: number, tookMs: number): number {
  const growth = Math.min(turnMs / tookMs, maxGrowth);
  return clamp(Math.floor(lastSize * growth), 1, maxRequestsInTurn);
}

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
 * before anything else happens. A request that has waited too long is refused as OVERLOADED.
 *
 * The requests of a batch start together, and so take each of their steps together. Commands on one stream then share
 * an append, the code of a step stays in the processor's cache, and the answers leave at once.
 */
export function takeInTurn(server: FastifyInstance, now: () => number = () => performance.now()): void {
  const queue: WaitingRequest[] = [];
  let isTurnPlanned = false;
  let batchSize = 1;
  let lastBatch = { size: 0, beganAt: 0 };

  const refuseOverdue = (): void => {
    while (queue[0] && now() - queue[0].since > maxWaitMs) queue.shift()?.refuse();
  };
  const beginTurn = (): void => {
    refuseOverdue();
    const batch = queue.splice(0, batchSize);
    lastBatch = { size: batch.length, beganAt: now() };
    for (const { start } of batch) start();
  };
  const endTurn = (): void => {
    batchSize = chooseBatchSize(lastBatch.size, now() - lastBatch.beganAt);
    planTurn();
  };
  const planTurn = (): void => {
    isTurnPlanned = queue.length > 0;
    if (!isTurnPlanned) return;
    setImmediate(beginTurn);
    // Before a second callback runs, the batch has done all that it can do without waiting.
    setImmediate(endTurn);
  };

  server.addHook('onRequest', (request, reply, done) => {
    if (isForOperators(request)) return done();
    // A route of the console has its own error handler, which answers with a page.
    const refuse = () =>
      request.routeOptions.config.isPage ? done(overloadedFault) : sendFault(request, reply, overloadedFault);
    queue.push({ since: now(), start: done, refuse });
    if (isTurnPlanned) return;
    if (now() - lastBatch.beganAt > pauseMs) batchSize = Math.min(batchSize, maxGrowth);
    planTurn();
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
