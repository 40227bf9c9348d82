import type { FastifyInstance, FastifyRequest } from 'fastify';
import { Fault } from './fault';
import { sendFault } from './respond';

/** After this many milliseconds, a refusal is better than more waiting. */
const patience = 5_000;

/** Health and metrics are always answered, above all on an overloaded server. */
const isForOperators = ({ routeOptions: { url = '' } }: FastifyRequest): boolean =>
  url.startsWith('/health/') || url === '/metrics';

interface Waiting {
  readonly since: number;
  readonly take: () => void;
  readonly refuse: () => void;
}

/**
 * Starts one request in each turn of the event loop. Otherwise a thousand requests that arrive together would all be
 * answered before anything else happens. A request that has waited too long is refused, because the server is
 * overloaded.
 */
export function takeInTurn(server: FastifyInstance, now: () => number = () => performance.now()): void {
  const queue: Waiting[] = [];
  const next = (): void => {
    while (queue.length > 0 && now() - queue[0]!.since > patience) queue.shift()!.refuse();
    queue.shift()?.take();
    if (queue.length > 0) setImmediate(next);
  };
  server.addHook('onRequest', (request, reply, done) => {
    if (isForOperators(request)) return done();
    queue.push({ since: now(), take: done, refuse: () => sendFault(request, reply, overloaded) });
    if (queue.length === 1) setImmediate(next);
  });
}

const overloaded = new Fault('OVERLOADED', 'This server is overloaded. Nothing was done. Try again in a moment.', 503, {
  retryAfter: 1,
});
