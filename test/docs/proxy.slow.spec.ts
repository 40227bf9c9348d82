// Runs nginx with the configuration of the compose file. Only the addresses differ: all are on this machine.
import { spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { load } from 'js-yaml';
import { itWith } from '../storage/faults/real-faults';
import { Client } from '../support/harness/client';
import { freePort } from '../support/harness/free-port';
import { SpawnedServer } from '../support/harness/spawned-server';
import { afterTest, step } from '../support/harness/story';
import { keepLog } from '../support/jest/keep-log';
import { Listener } from '../api/live/listener';
import { found } from '../support/scenes/village';
import { runNginx } from './proxies';
import { fileOnPage } from './server-page';

const read = (file: string): string => readFileSync(join(__dirname, '../..', file), 'utf8');

// Compose reads `$$` as `$`.
const { configs } = load(read('docker-compose.yml')) as { configs: { proxy: { content: string } } };
const configuration = configs.proxy.content.replaceAll('$$', '$');

const env = { PATH: `${process.env.PATH}:/usr/sbin` };
const version = /nginx\/([\d.]+)/.exec(String(spawnSync('nginx', ['-v'], { env }).stderr))?.[1];

/** Starts the proxy in front of the server at this port, and gives its address. */
async function startProxy(serverPort: number | string): Promise<string> {
  const port = await freePort();
  // `resolve` follows a container to a new address. nginx knows it since 1.27.3, and a fixed address does not need it.
  const knowsResolve = version!.localeCompare('1.27.3', 'en', { numeric: true }) >= 0;
  const here = configuration
    .replace('listen 4000', `listen 127.0.0.1:${port}`)
    .replace(/jointly-on-cluster[-\d]*:4000( resolve)/g, `127.0.0.1:${serverPort}${knowsResolve ? '$1' : ''}`);
  const nginx = await runNginx(here, port);
  afterTest(async () => keepLog(await nginx.stop()));
  return `http://127.0.0.1:${port}`;
}

it('The compose file gives nginx the limits and headers of the manual', () => {
  // The manual's proxy also ends TLS, so it alone knows the protocol.
  const linesIn = (text: string) =>
    text.match(/\b(client_max|large_client|access_log|proxy_(?!pass))\w* (?!X-Forwarded-Proto).*;/g);
  expect(new Set(linesIn(configuration))).toEqual(new Set(linesIn(fileOnPage('/etc/nginx/conf.d/jointly.conf'))));
});

describe('The proxy of the profile "cluster"', () => {
  itWith(['nginx'], 'passes on subscriptions, queries and large uploads, but no request for the metrics', async () => {
    const server = await SpawnedServer.here();
    afterTest(() => server.discard());
    await found(server, 'village', 1);
    const url = await startProxy(new URL(server.url).port);
    const token = await server.token('coordinator@village');
    const headers = { authorization: `Bearer ${token}`, 'jointly-association': 'village' };

    await step('passes on a subscription', async () => {
      const listener = new Listener(url, token, 'village');
      afterTest(() => listener.close());
      const heard = listener.subscribe('subscription { myTasksChanged { command } }');
      expect(await heard.message()).toEqual(expect.any(Array));
    });

    await step('passes on a query', async () => {
      const client = (await Client.of(server, 'coordinator@village', 'village')).on({ url });
      expect((await client.ask('{ me { roles } }')).me.roles).toContain('COORDINATOR');
    });

    await step('passes on no request for the metrics', async () => {
      for (const path of ['/metrics', '/%6detrics', '/metrics?x']) expect((await fetch(url + path)).status).toBe(404);
    });

    await step('passes on a paper of 10 MB', async () => {
      const body = Buffer.alloc(10_000_000, '%PDF-1.7\n');
      const request = { method: 'POST', headers: { ...headers, 'content-type': 'application/pdf' }, body };
      expect((await fetch(`${url}/evidence`, request)).status).toBe(201);
    });
  });

  itWith(['nginx'], 'names the host, the client’s own address and a long token to the server', async () => {
    const echo = createServer(({ headers }, response) => response.end(JSON.stringify(headers)));
    await once(echo.listen(0, '127.0.0.1'), 'listening');
    afterTest(() => echo.close().closeAllConnections());
    const url = await startProxy((echo.address() as AddressInfo).port);
    const authorization = `Bearer ${'a'.repeat(12_000)}`;
    const answer = await fetch(url, { headers: { authorization, 'x-forwarded-for': '198.51.100.7' } });
    expect(await answer.json()).toMatchObject({
      authorization,
      host: new URL(url).host,
      'x-forwarded-for': '127.0.0.1',
    });
  });
});
