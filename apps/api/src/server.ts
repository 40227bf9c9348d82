// The HTTP server.
import 'reflect-metadata';
import { randomUUID } from 'node:crypto';
import compress from '@fastify/compress';
import etag from '@fastify/etag';
import { Module, type Provider, type Type } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { CqrsModule } from '@nestjs/cqrs';
import { GraphQLModule } from '@nestjs/graphql';
import { FastifyAdapter, type NestFastifyApplication } from '@nestjs/platform-fastify';
import fastify, { LogController, type FastifyInstance, type FastifyPluginAsync } from 'fastify';
import type { Logger } from 'pino';
import { Health, type TokenVerifier } from '@jointly/installation';
import { maxPaperBytes, paperTypes } from '@jointly/papers';
import { requireBearer } from './core/auth/bearer';
import { graphqlOptions, graphqlPath } from './core/graphql/options';
import type { WorkBudget } from './core/graphql/work-budget';
import { takeInTurn } from './core/http/admission';
import { manageConnections } from './core/http/connections';
import { HealthController } from './core/http/health.controller';
import { logResponses, nestLogger } from './core/http/log';
import { Metrics } from './core/http/metrics';
import { requireAcceptable, removeNullExtensions } from './core/http/respond';
import type { Open, Reading } from './core/graphql/document-fields';
import type { Linked } from './core/graphql/links';
import { LinkedThings } from './core/queries/linked-things';

/** What the HTTP server needs from the installation. */
export interface ServerParts {
  readonly log: Logger;
  readonly bodyLimit: number;
  /** The origins of web pages that may send requests. */
  readonly origins?: readonly string[];
  /** Whether a proxy forwards all requests, and adds the client's address. */
  readonly behindProxy?: boolean;
  readonly budget: WorkBudget;
  readonly verifier: TokenVerifier;
  readonly health: Health;
  /** Resolvers, the handlers of commands and queries, and the values that they need. */
  readonly providers: readonly Provider[];
  readonly controllers?: readonly Type[];
  /** Returns the plain text of a sealed value. Not needed if no document contains one. */
  readonly open?: Open;
  /** The pages of the console. */
  readonly pages?: FastifyPluginAsync;
  /** Paths besides GraphQL that need a token. */
  readonly guarded?: readonly string[];
}

/** Creates the server. It does not listen yet. */
export async function createServer(parts: ServerParts): Promise<NestFastifyApplication> {
  const metrics = new Metrics(parts.health);
  const http = httpServer(parts);
  metrics.observe(http);
  const adapter = new FastifyAdapter(http as never);
  const logger = nestLogger(parts.log);
  let things: LinkedThings | undefined;
  const linked: Linked = (context, type, id) =>
    (things ??= server.get<LinkedThings>(LinkedThings)).load(context, type, id);
  const reading = { open: parts.open ?? (() => null), linked };
  const server = await NestFactory.create<NestFastifyApplication>(rootModule(parts, metrics, reading), adapter, {
    logger,
    bodyParser: false,
    abortOnError: false,
  });
  const { origins = [] } = parts;
  if (origins.length > 0) server.enableCors({ origin: [...origins], exposedHeaders: ['retry-after'], maxAge: 86_400 });
  return server;
}

/** The milliseconds that a request may take to arrive. The largest document, 10 MB, needs this long at 35 kB per second. */
const maxRequestMs = 300_000;

function httpServer({
  log,
  bodyLimit,
  verifier,
  pages,
  behindProxy = false,
  guarded = [],
}: ServerParts): FastifyInstance {
  const http = fastify({
    loggerInstance: log,
    logController: new LogController({ disableRequestLogging: true }),
    bodyLimit,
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
    ajv: { customOptions: { coerceTypes: false } },
  }) as unknown as FastifyInstance;
  // Fastify accepts plain text by default. Without this parser, it answers 415.
  http.removeContentTypeParser('text/plain');
  http.addContentTypeParser(paperTypes, { parseAs: 'buffer', bodyLimit: maxPaperBytes }, (_request, body, done) =>
    done(null, body),
  );
  // If an answer has not changed since the client's last request, only a short confirmation is sent.
  void http.register(etag, { weak: true });
  // Members are on slow networks. Small answers are not compressed, since that saves nothing.
  void http.register(compress, { threshold: 1_024, encodings: ['gzip'] });
  takeInTurn(http);
  requireAcceptable(http, graphqlPath);
  removeNullExtensions(http, graphqlPath);
  requireBearer(http, verifier, [graphqlPath, ...guarded]);
  logResponses(http);
  manageConnections(http);
  if (pages) void http.register(pages);
  return http;
}

function rootModule(
  { budget, health, providers, controllers = [] }: ServerParts,
  metrics: Metrics,
  reading: Reading,
): Type {
  @Module({
    imports: [CqrsModule.forRoot(), GraphQLModule.forRoot(graphqlOptions(reading, budget))],
    controllers: [HealthController, ...controllers],
    providers: [{ provide: Health, useValue: health }, { provide: Metrics, useValue: metrics }, ...providers],
  })
  class Jointly {}
  return Jointly;
}
