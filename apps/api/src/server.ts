// Creates the Nest application on Fastify, with the limits and the hooks that apply to every request.
import 'reflect-metadata';
import { randomUUID } from 'node:crypto';
import compress from '@fastify/compress';
import etag from '@fastify/etag';
import type { DynamicModule } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { FastifyAdapter, type NestFastifyApplication } from '@nestjs/platform-fastify';
import fastify, { LogController, type FastifyInstance } from 'fastify';
import type { Logger } from 'pino';
import type { TokenVerifier } from '@jointly/installation';
import { paperTypes } from '@jointly/papers';
import { requireBearer, type VerifyKey } from './core/auth/bearer';
import { requireValidAbsentFields } from './core/graphql/absent-fields';
import { graphqlPath } from './core/graphql/execution/options';
import { takeInTurn } from './core/http/admission';
import { manageConnections } from './core/http/connections';
import { allowFileInBody } from './core/http/file-in-body';
import { logResponses, nestLogger } from './core/http/log';
import { refuseUnreadableBodies, requireAcceptable, removeNullExtensions } from './core/http/respond';
import { UpgradingOnlyToWebSocket } from './core/http/upgrades';

/** What the HTTP server needs from the installation. */
export interface ServerParts {
  readonly log: Logger;
  readonly bodyLimit: number;
  /** The origins of web pages that may send requests. */
  readonly origins?: readonly string[];
  /** Whether a proxy forwards all requests, and adds the client's address. */
  readonly behindProxy?: boolean;
  readonly verifier: TokenVerifier;
  /** Checks the secret of a program's key. */
  readonly verifyKey?: VerifyKey;
}

/** Creates the server. It does not listen yet. */
export async function createServer(rootModule: DynamicModule, parts: ServerParts): Promise<NestFastifyApplication> {
  const http = createFastify(parts);
  const adapter = new FastifyAdapter(http as never);
  // The adapter's hook for CORS has to come first. Otherwise a web app could not read that its token has expired.
  addHooks(http, parts);
  const app = await NestFactory.create<NestFastifyApplication>(rootModule, adapter, {
    logger: nestLogger(parts.log),
    bodyParser: false,
    abortOnError: false,
  });
  const { origins = [] } = parts;
  if (origins.length > 0)
    app.enableCors({
      origin: [...origins],
      exposedHeaders: ['retry-after', 'etag', 'www-authenticate'],
      maxAge: 86_400,
    });
  return app;
}

/**
 * The milliseconds that a request may take to arrive. The largest document, 10 MB, needs this long at 35 kB per second.
 */
const maxRequestMs = 300_000;

function createFastify({ log, bodyLimit, behindProxy = false }: ServerParts): FastifyInstance {
  const http = fastify({
    loggerInstance: log,
    logController: new LogController({ disableRequestLogging: true }),
    bodyLimit,
    http: { IncomingMessage: UpgradingOnlyToWebSocket },
    // Only the address that the nearest proxy adds is trusted. Anybody could have written the others.
    trustProxy: behindProxy && ((_address, hops) => hops === 0),
    genReqId: () => randomUUID(),
    // All requests share one logger, since most of them log nothing. Log lines contain the correlation id themselves.
    childLoggerFactory: (logger) => logger,
    requestTimeout: maxRequestMs,
    // When the server stops, pending requests are still answered. Idle connections are closed.
    forceCloseConnections: 'idle',
    // The address of a calendar feed is long, since it contains its encrypted grant.
    routerOptions: { maxParamLength: 2_000 },
    // Values are not converted to the expected type, so a number is not accepted as a query.
    // The only schemas are those of Mercurius. To validate them, each start would have to compile JSON Schema itself.
    ajv: { customOptions: { coerceTypes: false, validateSchema: false } },
  }) as unknown as FastifyInstance;
  // Fastify accepts plain text by default. Without this parser, it answers 415.
  http.removeContentTypeParser('text/plain');
  http.addContentTypeParser(paperTypes, { parseAs: 'buffer' }, (_request, body, done) => done(null, body));
  // If an answer has not changed since the client's last request, only a short confirmation is sent.
  void http.register(etag, { weak: true });
  // Members are on slow networks. Small answers are not compressed, since that saves nothing.
  void http.register(compress, { threshold: 1_024, encodings: ['gzip'] });
  return http;
}

function addHooks(http: FastifyInstance, { verifier, verifyKey, bodyLimit }: ServerParts): void {
  allowFileInBody(http, graphqlPath, bodyLimit);
  refuseUnreadableBodies(http);
  takeInTurn(http);
  requireAcceptable(http, graphqlPath);
  requireValidAbsentFields(http, graphqlPath);
  removeNullExtensions(http, graphqlPath);
  requireBearer(http, verifier, graphqlPath, verifyKey);
  logResponses(http);
  manageConnections(http);
}
