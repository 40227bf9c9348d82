import type { Socket } from 'node:net';
import type { FastifyInstance } from 'fastify';

/** How long an idle connection stays open: the time that clients are told, and the real time. */
const announcedKeepAliveSeconds = 60;
const actualKeepAliveSeconds = 72;

/**
 * Announces that idle connections are closed some seconds earlier than they are. A client on a busy machine would
 * otherwise send its next request on a connection that is being closed, and the request would fail.
 *
 * While the server stops, each connection is closed after its answer. Otherwise it would stay open for another request.
 */
export function manageConnections(http: FastifyInstance): void {
  http.server.keepAliveTimeout = actualKeepAliveSeconds * 1_000;
  closeUnusedAtStop(http);
  let stopping = false;
  http.addHook('preClose', (done) => {
    stopping = true;
    done();
  });
  http.addHook('onSend', (request, reply, payload, done) => {
    if (stopping) reply.header('connection', 'close');
    // Some answers close the connection, so that a large body is not read.
    else if (request.headers.connection === 'keep-alive' && !reply.hasHeader('connection'))
      reply.headers({ connection: 'keep-alive', 'keep-alive': `timeout=${announcedKeepAliveSeconds}` });
    done(null, payload);
  });
}

/**
 * Closes the connections that never sent anything when the server stops. Browsers open connections before they need
 * them. Node takes these for busy ones, and would wait for them.
 */
function closeUnusedAtStop(http: FastifyInstance): void {
  const openSockets = new Set<Socket>();
  http.server.on('connection', (socket) => {
    openSockets.add(socket);
    socket.once('close', () => openSockets.delete(socket));
  });
  http.addHook('preClose', (done) => {
    for (const socket of openSockets) if (socket.bytesRead === 0) socket.destroy();
    done();
  });
}
