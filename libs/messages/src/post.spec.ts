import { once } from 'node:events';
import { createServer, type RequestListener, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { setImmediate as turn } from 'node:timers/promises';
import { mapAsync, range } from 'es-toolkit';
import { post } from './post';

const messageOf = (error: unknown): string => (error as Error).message;

async function listen(answer: RequestListener) {
  const server = createServer(answer);
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return { server, url: new URL(`http://127.0.0.1:${(server.address() as AddressInfo).port}/`) };
}

/** Posts three times in a row. Returns each status or error, and the number of connections. */
async function postThrice(answer: RequestListener) {
  let connections = 0;
  const { server, url } = await listen(answer);
  server.on('connection', () => connections++);
  const results = new Set<unknown>();
  for (const body of ['1', '2', '3']) {
    results.add(await post(url, {}, body).then(({ status }) => status, messageOf));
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

describe('A post whose kept connection closes', () => {
  /** Opens five connections, and then posts once more. `answer` gets the attempts of that post, counted from 1. */
  async function postAfterFive(answer: (response: ServerResponse, attempt: number) => void) {
    let attempts = 0;
    const { server, url } = await listen(({ headers }, response) => {
      if (headers['webhook-id']) answer(response, ++attempts);
      else response.end();
    });
    await mapAsync(range(5), () => post(url, {}, ''));
    await turn();
    const result = await post(url, { 'webhook-id': 'last' }, '').then(({ status }) => status, messageOf);
    server.close().closeAllConnections();
    return { result, attempts };
  }

  afterEach(() => {
    jest.useRealTimers();
    jest.restoreAllMocks();
  });

  it('is repeated on a new connection', async () => {
    const outcome = await postAfterFive((response) =>
      response.socket?.bytesWritten ? response.destroy() : response.end(),
    );
    expect(outcome).toEqual({ result: 200, attempts: 2 });
  });

  it('is repeated only once', async () => {
    const outcome = await postAfterFive((response) => response.destroy());
    expect(outcome).toEqual({ result: "The message hook can't be reached (ECONNRESET).", attempts: 2 });
  });

  it('has 15 seconds for both attempts together', async () => {
    jest.useFakeTimers({ doNotFake: ['nextTick', 'setImmediate'] });
    // Fake timers don't reach Node's own timeouts.
    jest.spyOn(AbortSignal, 'timeout').mockImplementation((delay) => {
      const controller = new AbortController();
      setTimeout(() => controller.abort(), delay);
      return controller.signal;
    });
    const outcome = await postAfterFive((response, attempt) => {
      jest.advanceTimersByTime(10_000);
      if (attempt === 1) response.destroy();
      else response.end();
    });
    expect(outcome).toEqual({ result: "The message hook can't be reached (no answer).", attempts: 2 });
  });
});
