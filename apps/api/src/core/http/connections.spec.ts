import { get, type IncomingMessage } from 'node:http';
import fastify from 'fastify';
import { manageConnections } from './connections';

describe('Connections', () => {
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

  it('stay open longer than clients are told, so that no request meets one that is being closed', async () => {
    const { connection, 'keep-alive': announced } = await headersFor('keep-alive');
    const seconds = Number(/^timeout=(\d+)$/.exec(announced as string)![1]);
    expect(connection).toBe('keep-alive');
    expect(http.server.keepAliveTimeout).toBeGreaterThanOrEqual((seconds + 10) * 1_000);
  });

  it('are closed where the client asks for it', async () => {
    expect((await headersFor('close')).connection).toBe('close');
  });
});
