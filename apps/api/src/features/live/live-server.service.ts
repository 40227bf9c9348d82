// Accepts WebSockets at the address of the API.
import { STATUS_CODES, type IncomingMessage } from 'node:http';
import type { Duplex } from 'node:stream';
import { Inject, Injectable, type OnApplicationBootstrap, type OnModuleDestroy } from '@nestjs/common';
import { HttpAdapterHost } from '@nestjs/core';
import type { FastifyInstance } from 'fastify';
import { handleProtocols } from 'graphql-ws';
import type { Logger } from 'pino';
import { WebSocketServer, type WebSocket } from 'ws';
import type { Installation } from '@jointly/installation';
import { Viewers } from '../../core/auth/viewers.service';
import { graphqlPath } from '../../core/graphql/execution/options';
import { WorkBudget } from '../../core/graphql/limits/work-budget';
import { INSTALLATION, LOGGER, SETTINGS } from '../../core/installation/tokens';
import type { Settings } from '../../core/settings/settings';
import { isTransientFault } from './answers';
import { Protocol, type Connection } from './protocol';
import { closeCodes, ExplainingWebSocket, maxMessageBytes, Socket } from './socket';

const maxConnections = 10_000;

/** The intervals of the timers, in milliseconds. At each "beat", the server checks whether the log has grown. */
const intervals = { beat: 250, tokens: 1_000, ping: 30_000 };

@Injectable()
export class LiveServer implements OnApplicationBootstrap, OnModuleDestroy {
  private readonly upgrades = new WebSocketServer({
    noServer: true,
    clientTracking: false,
    maxPayload: maxMessageBytes,
    handleProtocols,
    WebSocket: ExplainingWebSocket,
  });
  private readonly connections = new Set<Connection>();
  private timers: NodeJS.Timeout[] = [];
  private protocol: Protocol | undefined;
  private isBeating = false;

  constructor(
    private readonly http: HttpAdapterHost,
    private readonly viewers: Viewers,
    private readonly budget: WorkBudget,
    @Inject(INSTALLATION) private readonly installation: Installation,
    @Inject(SETTINGS) private readonly settings: Settings,
    @Inject(LOGGER) private readonly log: Logger,
  ) {}

  onApplicationBootstrap(): void {
    const fastify = this.http.httpAdapter.getInstance<FastifyInstance>();
    fastify.server.on('upgrade', (request: IncomingMessage, stream: Duplex, head: Buffer) => {
      const refusalStatus = this.refusalOf(request);
      if (refusalStatus !== undefined) return refuse(stream, refusalStatus);
      this.protocol ??= this.start(fastify);
      const { protocol } = this;
      this.upgrades.handleUpgrade(request, stream, head, (ws) => this.open(protocol, ws, request));
    });
  }

  onModuleDestroy(): void {
    for (const timer of this.timers) clearInterval(timer);
    this.upgrades.close();
    const closeWithinMs = 1_000;
    for (const { socket } of this.connections)
      socket.close(closeCodes.stopping, 'This server is stopping. Connect again.', closeWithinMs);
  }

  /**
   * Returns the HTTP status with which a request for a WebSocket is refused, or undefined if it is accepted. Browsers
   * do not apply CORS to WebSockets, so the server checks the origin itself.
   */
  private refusalOf({ url = '', headers: { origin, host } }: IncomingMessage): number | undefined {
    const { corsOrigins = '', publicUrl } = this.settings;
    const allowedOrigins = [...corsOrigins.split(','), `http://${host}`, `https://${host}`, publicUrl];
    if (url.split('?')[0] !== graphqlPath) return 404;
    if (origin !== undefined && !allowedOrigins.includes(origin)) return 403;
    return this.connections.size < maxConnections ? undefined : 503;
  }

  /**
   * Creates the protocol and starts the timers. This waits for the first connection, since many servers never get one.
   */
  private start({ graphql: { schema } }: FastifyInstance): Protocol {
    const { installation, viewers, budget, log, connections } = this;
    const protocol = new Protocol({ schema, installation, viewers, budget, log });
    this.timers = [
      setInterval(() => void this.beat(protocol), intervals.beat),
      setInterval(() => connections.forEach((connection) => protocol.checkToken(connection)), intervals.tokens),
      setInterval(() => connections.forEach(({ socket }) => socket.ping()), intervals.ping),
    ].map((timer) => timer.unref());
    return protocol;
  }

  private async beat({ subscribers }: Protocol): Promise<void> {
    if (this.isBeating) return;
    this.isBeating = true;
    await subscribers.beat().catch((err: unknown) => {
      if (!isTransientFault(err)) this.log.warn({ err }, 'subscriptions could not read the end of the log');
    });
    this.isBeating = false;
  }

  private open(protocol: Protocol, ws: WebSocket, { headers }: IncomingMessage): void {
    const socket: Socket = new Socket(ws, (error) => protocol.drop(socket, error));
    const connection = { socket, headers };
    const onClosed = protocol.server.opened(socket, connection);
    this.connections.add(connection);
    ws.once('close', (code) => {
      this.connections.delete(connection);
      void onClosed(code);
    });
  }
}

function refuse(stream: Duplex, status: number): void {
  stream.on('error', () => stream.destroy());
  stream.end(`HTTP/1.1 ${status} ${STATUS_CODES[status]}\r\nConnection: close\r\n\r\n`, () => stream.destroy());
}
