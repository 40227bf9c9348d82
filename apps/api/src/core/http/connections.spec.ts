import { once } from 'node:events';
import { get, type IncomingMessage } from 'node:http';
import { connect } from 'node:net';
import fastify from 'fastify';
import { manageConnections } from './connections';

describe('HTTP keep-alive connections', () => {
  const http = fastify();
  manageConnections(http);
  http.get('/', () => 'here');
  let url: string;
  beforeAll(async () => {
    url = await http.listen({ host: '127.0.0.1', port: 0 });
  });
  afterAll(() => http.close());

  const headersFor = (connection: string): Promise<IncomingMessage['headers']> =>
    new Promise((resolve, reject) => {
      get(url, { headers: { connection }, agent: false }, (answer) => resolve(answer.resume().headers)).on(
        'error',
        reject,
      );
    });

  it('stay open at least 10 seconds longer than the timeout that is announced to clients', async () => {
    const { connection, 'keep-alive': announced } = await headersFor('keep-alive');
    const seconds = Number(/^timeout=(\d+)$/.exec(announced as string)![1]);
    expect(connection).toBe('keep-alive');
    expect(http.server.keepAliveTimeout).toBeGreaterThanOrEqual((seconds + 10) * 1_000);
  });

  it('are closed if the client sends "Connection: close"', async () => {
    expect((await headersFor('close')).connection).toBe('close');
  });
});

test('A server stops although a browser has opened a connection and sent nothing on it', async () => {
  const http = fastify({ forceCloseConnections: 'idle' });
  manageConnections(http);
  const { port } = new URL(await http.listen({ host: '127.0.0.1', port: 0 }));
  const unused = connect(Number(port), '127.0.0.1');
  await once(http.server, 'connection');
  await Promise.all([http.close(), once(unused, 'close')]);
  expect(http.server.listening).toBe(false);
});
