import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify';
import { Fault, readKnown, readTransport } from './fault';

/**
 * The media types of GraphQL over HTTP. The first allows a meaningful HTTP status, and the second is for older clients.
 */
export const graphqlResponse = 'application/graphql-response+json';
const plainJson = 'application/json';

/** The media type for the answer: plain JSON unless the client names the other one; undefined if it accepts neither. */
export function negotiate(accept = '*/*'): string | undefined {
  if (accept.includes(graphqlResponse)) return graphqlResponse;
  return [plainJson, 'application/*', '*/*'].some((type) => accept.includes(type)) ? plainJson : undefined;
}

/** Answers 406 to clients of `path` that accept no suitable media type. */
export function requireAcceptable(server: FastifyInstance, path: string): void {
  server.addHook('onRequest', (request, reply, done) => {
    if (request.routeOptions.url !== path || negotiate(request.headers.accept)) return done();
    const message = `Answers are available as ${graphqlResponse} or ${plainJson}. Correct the Accept header.`;
    sendFault(request, reply, new Fault('NOT_ACCEPTABLE', message, 406));
  });
}

/** Removes `extensions: null` from requests. Some clients send it if they use no extensions. */
export function removeNullExtensions(server: FastifyInstance, path: string): void {
  server.addHook('preValidation', (request, _reply, done) => {
    const body = request.body as { extensions?: unknown } | null | undefined;
    if (request.routeOptions.url === path && body?.extensions === null) delete body.extensions;
    done();
  });
}

/**
 * Gives each route with `@NeedsToken()` its body limit and our form of errors. An exception filter can't do that, since
 * Fastify refuses a body before Nest sees the request.
 */
export function refuseUnreadableBodies(server: FastifyInstance): void {
  server.addHook('onRoute', (route) => {
    if (!route.config?.needsToken) return;
    if (route.config.bodyLimit) route.bodyLimit = route.config.bodyLimit;
    route.errorHandler = (error, request, reply) => sendFault(request, reply, error);
  });
}

export interface ErrorBody {
  readonly message: string;
  readonly locations?: unknown;
  readonly path?: unknown;
  readonly extensions: Readonly<Record<string, unknown>>;
}

/** The answer to an unexpected error. It reveals only where to find the details. */
export const unforeseen = new Fault('INTERNAL', 'The server failed. Report the correlationId to its operator.', 500);

/** Converts any error to a fault. An unexpected one is logged with its stack trace and correlation id. */
export function toFault(error: unknown, request: FastifyRequest): Fault {
  const fault =
    error instanceof Error ? (readKnown(error) ?? readTransport(error, request.routeOptions.bodyLimit)) : undefined;
  if (fault) return fault;
  request.log.error({ err: error, correlationId: request.id }, 'unforeseen fault');
  return unforeseen;
}

export const errorBody = ({ code, message, extensions }: Fault, { id }: FastifyRequest): ErrorBody => ({
  message,
  extensions: { code, correlationId: id, ...extensions },
});

/** Sets the headers that belong to a fault. */
export function setFaultHeaders({ code, extensions }: Fault, reply: FastifyReply): void {
  if (code === 'UNAUTHENTICATED') void reply.header('www-authenticate', 'Bearer');
  if (typeof extensions.retryAfter === 'number') void reply.header('retry-after', String(extensions.retryAfter));
}

/** Answers with an error only, in the form of GraphQL over HTTP. */
export function sendFault(request: FastifyRequest, reply: FastifyReply, error: unknown): void {
  const fault = toFault(error, request);
  setFaultHeaders(fault, reply);
  // The status 200 is for errors in a part of an answer. Here the whole request failed.
  void reply
    .code(fault.status >= 400 ? fault.status : 400)
    .type(`${negotiate(request.headers.accept) ?? plainJson}; charset=utf-8`)
    .send({ errors: [errorBody(fault, request)] });
}
