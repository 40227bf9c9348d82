import type { LoggerService } from '@nestjs/common';
import type { FastifyInstance, FastifyRequest } from 'fastify';
import { pino, type DestinationStream, type Logger } from 'pino';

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

// Headers contain tokens and query strings contain variables, so neither is logged. Long parts of a path are replaced
// too, since they may be secret, such as the address of a calendar feed. So are codes to sign in and links to bid.
const requestLine = ({ method, url }: FastifyRequest): object => ({
  method,
  path: url.split('?', 1)[0]!.replace(/[^/]{64,}|(?<=\/enter\/).+/g, '(redacted)'),
});

/** Writes one line per answered request. Failures have a higher level. */
export function logResponses(server: FastifyInstance): void {
  server.addHook('onResponse', (request, reply, done) => {
    const level = reply.statusCode >= 500 ? 'error' : reply.statusCode >= 400 ? 'info' : 'debug';
    request.log[level](
      { req: request, correlationId: request.id, status: reply.statusCode, ms: Math.round(reply.elapsedTime) },
      'answered',
    );
    done();
  });
}

/** Makes Nest write to the same log. */
export const nestLogger = (log: Logger): LoggerService => ({
  log: (message: unknown, ...context: unknown[]) => log.debug({ context: context.at(-1) }, String(message)),
  warn: (message: unknown, ...context: unknown[]) => log.warn({ context: context.at(-1) }, String(message)),
  error: (error: unknown, ...context: unknown[]) => log.error({ err: error, context: context.at(-1) }, String(error)),
});
