// Runs the proxies of the page "Put it on a server" in front of a server. Only addresses, paths and the certificate differ.
import { once } from 'node:events';
import { createServer, type IncomingHttpHeaders, type IncomingMessage } from 'node:http';
import { request, type RequestOptions } from 'node:https';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { WebSocket } from 'ws';
import { routes, type Address } from '@jointly/console-contract';
import { itWith } from '../storage/faults/real-faults';
import { freePort } from '../support/harness/free-port';
import { SpawnedServer } from '../support/harness/spawned-server';
import { afterTest, step } from '../support/harness/story';
import { found, type Village } from '../support/scenes/village';
import { startCaddy, startNginx, type Proxy } from './proxies';

interface Answer {
  readonly status: number | undefined;
  readonly headers: IncomingHttpHeaders;
  readonly body: string;
}

/** A client that trusts only the proxy's certificate. It sends each path as it is written. */
const clientOf =
  ({ certificate }: Proxy, port: number) =>
  async (path: string, options: RequestOptions = {}, body?: Buffer | string): Promise<Answer> => {
    const target = { host: 'localhost', family: 4, port, path, ca: certificate, agent: false };
    const sent = request({ ...target, method: body ? 'POST' : 'GET', ...options }).end(body);
    const [answer] = (await once(sent, 'response')) as [IncomingMessage];
    return { status: answer.statusCode, headers: answer.headers, body: await text(answer) };
  };

const spellingsOf = (path: string): string[] => [
  ...['', '/', '?x', '#x', ';x', '%20', '%00', '/.', '/x/..'].map((end) => path + end),
  ...['/', '/.', '/x/..', '/%2e', '/x/%2e%2e', 'https://localhost'].map((start) => start + path),
  ...[...path]
    .map((letter, at) => `${path.slice(0, at)}%${letter.charCodeAt(0).toString(16)}${path.slice(at + 1)}`)
    .slice(1),
  path.toUpperCase(),
];

let port: number;
let server: SpawnedServer;
let village: Village;

beforeAll(async () => {
  port = await freePort();
  server = await SpawnedServer.here(undefined, { JOINTLY_PUBLIC_URL: `https://localhost:${port}` });
  village = await found(server, 'village', 1, ['coordinator', 'treasurer']);
});
afterAll(() => server.discard());

describe.each([
  ['caddy', startCaddy],
  ['nginx', startNginx],
] as const)('The manual’s configuration file for %s', (program, start) => {
  async function inFrontOf(serverPort: number) {
    const proxy = await start(port, serverPort);
    afterTest(() => proxy.stop());
    return { proxy, ask: clientOf(proxy, port) };
  }

  itWith([program], 'lets members in over HTTPS, and keeps the rest private', async () => {
    const { proxy, ask } = await inFrontOf(Number(new URL(server.url).port));
    const token = await server.token('coordinator@village');

    await step('a member signs in, and all cookies are secure', async () => {
      const answer = await village.members[0]?.by.does('giveOwnSignInCode', {}, 'signInSheets { codes { half } }');
      const headers = { origin: `https://localhost:${port}`, 'content-type': 'application/x-www-form-urlencoded' };
      const halfLink = await ask('/enter/ABCDE?of=1');
      const entered = await ask('/enter', { headers }, `code=${answer?.signInSheets.at(-1).codes[0].half}`);
      const cookies = [halfLink, entered].flatMap((page) => page.headers['set-cookie'] ?? []);
      expect(cookies.map((cookie) => cookie.split('=')[0])).toEqual(expect.arrayContaining(['half-1', 'session']));
      expect(cookies.filter((cookie) => !cookie.includes('; Secure'))).toEqual([]);
      const home = await ask('/village', {
        headers: { cookie: cookies.map((cooky) => cooky.split(';')[0]).join('; ') },
      });
      expect([home.status, home.headers['strict-transport-security']]).toEqual([200, 'max-age=31536000']);
      expect(home.body).toContain('Presser');
    });

    await step('a paper of 10 MB arrives', async () => {
      const headers = {
        authorization: `Bearer ${token}`,
        'jointly-association': 'village',
        'content-type': 'application/pdf',
      };
      expect((await ask('/evidence', { headers }, Buffer.alloc(10_000_000, '%PDF-1.7\n'))).status).toBe(201);
    });

    await step('an app opens a WebSocket', async () => {
      const options = { ca: proxy.certificate, family: 4 };
      const socket = new WebSocket(`wss://localhost:${port}/graphql`, 'graphql-transport-ws', options);
      afterTest(() => socket.terminate());
      await once(socket, 'open');
      const payload = { Authorization: `Bearer ${token}`, 'Jointly-Association': 'village' };
      socket.send(JSON.stringify({ type: 'connection_init', payload }));
      expect(String((await once(socket, 'message'))[0])).toContain('connection_ack');
    });

    await step('no spelling reaches the metrics or the detailed health', async () => {
      for (const [path, sign] of [
        ['/metrics', 'jointly_heap_bytes'],
        ['/health/ready', '"projections"'],
      ] as const) {
        expect(await (await fetch(server.url + path)).text()).toContain(sign);
        for (const spelling of spellingsOf(path))
          expect([spelling, (await ask(spelling)).body.includes(sign)]).toEqual([spelling, false]);
      }
      expect((await ask('/health/live')).status).toBe(200);
    });
  });

  itWith([program], 'passes on the largest form and a long token, and lets nobody fake an address', async () => {
    const echo = createServer(
      (sent, response) =>
        void text(sent).then(({ length }) => response.end(JSON.stringify({ ...sent.headers, length }))),
    );
    await once(echo.listen(0, '127.0.0.1'), 'listening');
    afterTest(() => echo.close().closeAllConnections());
    const { ask } = await inFrontOf((echo.address() as AddressInfo).port);
    const length = Math.max(
      ...Object.values<readonly Address[]>(routes)
        .flat()
        .map(({ maxBytes = 0 }) => maxBytes),
    );
    const authorization = `Bearer ${'a'.repeat(12_000)}`;
    const faked = {
      'x-forwarded-for': '198.51.100.7',
      'x-forwarded-host': 'other.example',
      'x-forwarded-proto': 'http',
    };
    const { body } = await ask('/', { headers: { authorization, ...faked } }, 'a'.repeat(length));
    expect(JSON.parse(body)).toMatchObject({
      length,
      authorization,
      'x-forwarded-for': '127.0.0.1',
      'x-forwarded-host': `localhost:${port}`,
      'x-forwarded-proto': 'https',
    });
    expect((await ask('/command-line/anything')).status).toBe(404);
    // An association's id may begin like a private path.
    for (const path of ['/metricsclub', '/health/tasks']) expect((await ask(path)).status).toBe(200);
  });

  itWith([program], 'logs no secret link, even while the server is down', async () => {
    const { proxy, ask } = await inFrontOf(await freePort());
    const headers = { referer: `https://localhost:${port}/enter/TOPSECRET`, cookie: 'session=TOPSECRET' };
    for (const path of ['/enter/TOPSECRET', '/-/1/TOPSECRET', '/my-messages/TOPSECRET', '/any?code=TOPSECRET'])
      expect((await ask(path, { headers })).status).toBe(502);
    if (proxy.plainPort) await fetch(`http://127.0.0.1:${proxy.plainPort}/enter/TOPSECRET`, { redirect: 'manual' });
    expect(await proxy.stop()).not.toContain('TOPSECRET');
  });
});

itWith(['nginx'], 'nginx sends plain requests on to HTTPS, except those that renew the certificate', async () => {
  const proxy = await startNginx(port, await freePort());
  afterTest(() => proxy.stop());
  const ask = (path: string) => fetch(`http://127.0.0.1:${proxy.plainPort}${path}`, { redirect: 'manual' });
  expect((await ask('/metrics')).headers.get('location')).toBe('https://127.0.0.1/metrics');
  expect(await (await ask('/.well-known/acme-challenge/token')).text()).toBe('proof');
});
