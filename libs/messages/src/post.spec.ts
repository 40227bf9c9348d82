import { once } from 'node:events';
import { createServer, type RequestListener } from 'node:http';
import type { AddressInfo } from 'node:net';
import { setImmediate as turn } from 'node:timers/promises';
import { post } from './post';

/** Posts three times in a row. Returns each status or error, and the number of connections. */
async function postThrice(answer: RequestListener) {
  let connections = 0;
  const server = createServer(answer).on('connection', () => connections++);
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const url = new URL(`http://127.0.0.1:${(server.address() as AddressInfo).port}/`);
  const results = new Set<unknown>();
  for (const body of ['1', '2', '3']) {
    results.add(await post(url, {}, body).catch((error: unknown) => (error as Error).message));
    await turn();
  }
  server.close().closeAllConnections();
  return { results: [...results], connections };
}

test('Posts share a connection, and follow no redirect', async () => {
  const outcome = await postThrice((_request, response) => response.writeHead(307, { location: '/moved' }).end());
  expect(outcome).toEqual({ results: [307], connections: 1 });
});

test('A post that fails on a new connection is not repeated', async () => {
  const outcome = await postThrice((request) => request.socket.destroy());
  expect(outcome).toEqual({ results: ["The message hook can't be reached (ECONNRESET)."], connections: 3 });
});
