import type { LoggerService } from '@nestjs/common';
import type { FastifyInstance, FastifyRequest } from 'fastify';
import { pino, type DestinationStream, type Logger } from 'pino';
import { isBehind, readKnown } from './fault';

/** Names of fields that are removed from every log line. */
const secrets = ['authorization', 'token', 'bearer', 'password', 'masterKey', 'idempotencyKey'];

/** Writes structured logs to standard output, one JSON object per line. */
export const createLogger = (level: string, destination?: DestinationStream): Logger =>
  pino(
    {
      level,
      redact: {
        paths: secrets.flatMap((name) => [name, `*.${name}`, `*.*.${name}`]),
        censor: '(redacted)',
      },
      serializers: { req: requestLine },
    },
    destination ?? pino.destination(1),
  );

/**
 * Matches the parts of a path that may be secret: a segment of 64 characters or more, such as the address of a calendar
 * feed, and everything after /enter/, which is a code to sign in or a link to bid.
 */
const secretInPath = /[^/]{64,}|(?<=\/enter\/).+/g;

/**
 * Reduces a request to its method and path for the log. Headers contain tokens, and query strings contain variables.
 */
function requestLine({ method, url }: FastifyRequest): object {
  const queryStart = url.indexOf('?');
  const path = queryStart < 0 ? url : url.slice(0, queryStart);
  return { method, path: path.replace(secretInPath, '(redacted)') };
}

function levelForStatus(status: number) {
  // 503 only asks the client to try again. The health report says whether anything is wrong.
  if (status === 503) return 'warn';
  if (status >= 500) return 'error';
  return status >= 400 ? 'info' : 'debug';
}

/** Writes one line per answered request. Failures have a higher level. */
export function logResponses(server: FastifyInstance): void {
  server.addHook('onResponse', (request, reply, done) => {
    request.log[levelForStatus(reply.statusCode)](
      { req: request, correlationId: request.id, status: reply.statusCode, ms: Math.round(reply.elapsedTime) },
      'answered',
    );
    done();
  });
}

/** Makes Nest write to the same log. It reports all that a resolver throws, but a delay or an overload is no failure. */
export const nestLogger = (log: Logger): LoggerService => ({
  log: (message: unknown, ...context: unknown[]) => log.debug({ context: context.at(-1) }, String(message)),
  warn: (message: unknown, ...context: unknown[]) => log.warn({ context: context.at(-1) }, String(message)),
  error(error: unknown, ...context: unknown[]) {
    if (isBehind(error)) log.debug(String(error));
    else if (error instanceof Error && readKnown(error)?.code === 'OVERLOADED') log.warn(String(error));
    else log.error({ err: error, context: context.at(-1) }, String(error));
  },
});
