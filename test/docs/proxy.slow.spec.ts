// Runs nginx with the configuration of the compose file. Only the addresses differ: all are on this machine.
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { itWith } from '../faults/real-faults';
import { Client, eventually } from '../harness/client';
import { freePort } from '../harness/free-port';
import { freshDirectory, SpawnedServer } from '../harness/spawned-server';
import { afterTest, step } from '../harness/story';
import { keepLog } from '../jest/keep-log';
import { Listener } from '../live/listener';
import { found } from '../scenes/village';

const { load } = jest.requireActual<{ load(text: string): unknown }>('js-yaml');
const read = (file: string): string => readFileSync(join(__dirname, '../..', file), 'utf8');

// Compose reads `$$` as `$`.
const { configs } = load(read('docker-compose.yml')) as { configs: { proxy: { content: string } } };
const configuration = configs.proxy.content.replaceAll('$$', '$');

const env = { PATH: `${process.env.PATH}:/usr/sbin` };
const version = /nginx\/([\d.]+)/.exec(String(spawnSync('nginx', ['-v'], { env }).stderr))?.[1];

/** Starts the proxy in front of the server at this port, and gives its address. */
async function startProxy(serverPort: number | string): Promise<string> {
  const [prefix, port] = [freshDirectory(), await freePort()];
  // `resolve` follows a container to a new address. nginx knows it since 1.27.3, and a fixed address does not need it.
  const knowsResolve = version!.localeCompare('1.27.3', 'en', { numeric: true }) >= 0;
  const here = configuration
    .replace('listen 4000', `listen 127.0.0.1:${port}`)
    .replace(/jointly-on-cluster[-\d]*:4000( resolve)/g, `127.0.0.1:${serverPort}${knowsResolve ? '$1' : ''}`);
  const folders = ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map((name) => `${name}_temp_path ${name};`);
  const main = 'daemon off; master_process off; pid nginx.pid; error_log stderr; events {}';
  writeFileSync(join(prefix, 'nginx.conf'), `${main} http { access_log off; ${folders.join(' ')} ${here} }`);
  const nginx = spawn('nginx', ['-p', prefix, '-c', 'nginx.conf', '-e', 'stderr'], { env });
  nginx.stderr.on('data', keepLog);
  const ended = once(nginx, 'exit');
  afterTest(async () => {
    nginx.kill();
    await ended;
    rmSync(prefix, { recursive: true });
  });
  const url = `http://127.0.0.1:${port}`;
  const isOver = () => fetch(`${url}/health/live`).then(Boolean, () => nginx.exitCode !== null);
  await eventually(isOver, Boolean);
  return url;
}

it('The manual gives the same lines for nginx as the compose file has', () => {
  const linesIn = (text: string) => text.match(/\b(client_max|large_client|proxy_(?!pass))\w+ .*;/g)!.sort();
  const inManual = read('docs/operations.md')
    .match(/```nginx[^`]+/g)!
    .join('\n');
  expect(linesIn(inManual)).toEqual(linesIn(configuration));
});

describe('The proxy of the profile "cluster"', () => {
  itWith(['nginx'], 'passes on what a server takes', async () => {
    const server = await SpawnedServer.here();
    afterTest(() => server.discard());
    await found(server, 'village', 1);
    const url = await startProxy(new URL(server.url).port);
    const token = await server.token('coordinator@village');
    const headers = { authorization: `Bearer ${token}`, 'jointly-association': 'village' };

    await step('a subscription', async () => {
      const listener = new Listener(url, token, 'village');
      afterTest(() => listener.close());
      const heard = listener.subscribe('subscription { myTasksChanged { command } }');
      expect(await heard.message()).toEqual(expect.any(Array));
    });

    await step('a query', async () => {
      const client = (await Client.of(server, 'coordinator@village', 'village')).on({ url });
      expect((await client.ask('{ me { roles } }')).me.roles).toContain('COORDINATOR');
    });

    await step('a paper of 10 MB', async () => {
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
