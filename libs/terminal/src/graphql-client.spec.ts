import { createServer, type IncomingMessage, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import timers from 'node:timers/promises';
import { GraphQLClient, Refused } from './graphql-client';

interface Asked {
  readonly headers: IncomingMessage['headers'];
  readonly query: string;
  readonly variables: Record<string, unknown>;
}

const bodyOf = async (request: IncomingMessage): Promise<Asked> => {
  const chunks: Buffer[] = [];
  for await (const chunk of request) chunks.push(chunk as Buffer);
  return { ...(JSON.parse(Buffer.concat(chunks).toString()) as Asked), headers: request.headers };
};

describe('The command line as a client of the server', () => {
  let server: Server;
  let url: string;
  let client: GraphQLClient;
  const asked: Asked[] = [];
  const answers: object[] = [];

  beforeAll(async () => {
    server = createServer((request, response) => {
      void bodyOf(request).then((body) => {
        asked.push(body);
        response.setHeader('content-type', 'application/json').end(JSON.stringify(answers.shift()));
      });
    });
    await new Promise<void>((listening) => server.listen(0, '127.0.0.1', listening));
    url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
    client = new GraphQLClient(url, 'token');
  });

  afterEach(() => jest.restoreAllMocks());
  afterAll(() => server.close());

  const done = { consistencyToken: 'seen-1', userErrors: [] };
  const refused = { consistencyToken: null, userErrors: [{ code: 'NO_MANDATE', message: 'Ask.', path: null }] };

  it('derives the input type from the mutation’s name, and sends the consistency token with the next query', async () => {
    answers.push({ data: { registerDemand: { ...done, demand: { id: 'd' } } } }, { data: { now: 1 } });
    const payload = await client.mutate<{ demand: { id: string } }>('registerDemand', { kg: 1 }, 'demand { id }');
    expect(payload.demand.id).toBe('d');
    expect(asked[0]!.query).toContain('$input: RegisterDemandInput!');
    expect(asked[0]!.variables).toMatchObject({ input: { kg: 1 } });
    await client.query('{ now }');
    expect(asked.map(({ headers }) => headers['jointly-at-least'])).toEqual([undefined, 'seen-1']);
  });

  it('throws Refused with the server’s message and code', async () => {
    answers.push({ data: { registerDemand: refused } });
    await expect(client.mutate('registerDemand', {})).rejects.toThrow(
      new Refused('registerDemand', refused.userErrors),
    );
  });

  it('retries when the server is overloaded, and gives up on any other error', async () => {
    answers.push({ errors: [{ message: 'Wait.', extensions: { code: 'OVERLOADED' } }] }, { data: { now: 2 } });
    await expect(client.query('{ now }')).resolves.toEqual({ now: 2 });
    answers.push({ errors: [{ message: 'Not yours.', extensions: { code: 'FORBIDDEN' } }] });
    await expect(client.query('{ now }')).rejects.toThrow('Not yours. (FORBIDDEN)');
  });

  it('reports the percentage while the server still builds its read models', async () => {
    jest.spyOn(timers, 'setTimeout').mockResolvedValue(undefined);
    const preparing = (percent: number) => ({
      errors: [{ message: 'Wait.', extensions: { code: 'PROJECTION_BEHIND', percent } }],
    });
    answers.push(...[38, 39, 39, 40].map(preparing));
    await expect(client.query('{ now }')).rejects.toThrow(
      `${url} is still preparing its data (40% done). Try again later.`,
    );
  });

  it('names the server’s URL if the token is refused', async () => {
    answers.push({ errors: [{ message: 'Get a new one.', extensions: { code: 'UNAUTHENTICATED' } }] });
    await expect(client.query('{ now }')).rejects.toThrow(
      `${url} does not take the token. Get a new one. (UNAUTHENTICATED)`,
    );
  });

  it('says what to do if a proxy answers instead of the server', async () => {
    const proxy = createServer((_request, response) => response.writeHead(502).end('<h1>Bad Gateway</h1>'));
    await new Promise<void>((listening) => proxy.listen(0, '127.0.0.1', listening));
    const address = `http://127.0.0.1:${(proxy.address() as AddressInfo).port}`;
    await expect(new GraphQLClient(address, 'token').query('{ now }')).rejects.toThrow(
      `${address} gave no answer that can be read (HTTP status 502). Check the address and whether the server runs, then try again.`,
    );
    await new Promise((closed) => proxy.close(closed));
  });

  it('names the URL and the error code if the connection is refused', async () => {
    const gone = createServer();
    await new Promise<void>((listening) => gone.listen(0, '127.0.0.1', listening));
    const nowhere = `http://127.0.0.1:${(gone.address() as AddressInfo).port}`;
    await new Promise((closed) => gone.close(closed));
    await expect(new GraphQLClient(nowhere, 'token').query('{ now }')).rejects.toThrow(
      `${nowhere} can't be reached (ECONNREFUSED). Is the server running there?`,
    );
  });
});
