import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { connect, type AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { json } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { freePort } from '../support/harness/free-port';
import { SpawnedServer } from '../support/harness/spawned-server';
import { found } from '../support/scenes/village';
import { isReachedBy } from '../api/messages/receivers';

const root = resolve(__dirname, '../..');
const [, gateway] = /```js\n(\/\/ gateway\.mjs.*?)```/s.exec(
  readFileSync(join(root, 'docs/operations/messages.md'), 'utf8'),
)!;

/** Resolves when a program listens on this port. */
async function isListening(port: number): Promise<void> {
  const socket = connect(port, '127.0.0.1');
  const isOpen = await once(socket, 'connect').then(
    () => true,
    () => false,
  );
  socket.destroy();
  if (isOpen) return;
  await sleep(100);
  return isListening(port);
}

test('The gateway in docs/operations/messages.md passes a code on to an SMS provider', async () => {
  const provider = createServer((request, response) => {
    void json(request).then((sms) => {
      provider.emit('sms', request.headers.authorization, sms);
      response.end();
    });
  }).listen(0, '127.0.0.1');
  const sms = once(provider, 'sms');
  await once(provider, 'listening');
  const folder = mkdtempSync(join(tmpdir(), 'jointly-gateway-'));
  symlinkSync(join(root, 'node_modules'), join(folder, 'node_modules'));
  const port = await freePort();
  writeFileSync(join(folder, 'gateway.mjs'), gateway!.replace('8080', String(port)));
  const secret = `whsec_${Buffer.alloc(32, 9).toString('base64')}`;
  const address = `http://127.0.0.1:${(provider.address() as AddressInfo).port}/`;
  const env = { PATH: process.env.PATH, HOOK_SECRET: secret, SMS_URL: address, SMS_KEY: 'key' };
  const running = spawn(process.execPath, ['gateway.mjs'], { cwd: folder, env, stdio: 'inherit' });
  let server: SpawnedServer | undefined;
  try {
    const origin = 'http://127.0.0.1:4310';
    await isListening(port);
    server = await SpawnedServer.start(undefined, {
      JOINTLY_PUBLIC_URL: origin,
      JOINTLY_MESSAGE_HOOK_URL: `http://127.0.0.1:${port}/`,
      JOINTLY_MESSAGE_HOOK_SECRET: secret,
    });
    const village = await found(server, 'village', 1);
    const to = '+251911000001';
    await isReachedBy(village, village.members[0]!.personId, { phone: to });
    const body = new URLSearchParams({ to, then: '/village' });
    await fetch(`${server.url}/enter`, { method: 'POST', headers: { origin }, body });
    expect(await sms).toEqual(['Bearer key', { to, body: expect.stringContaining('sign in to Village') }]);
  } finally {
    running.kill();
    provider.close();
    rmSync(folder, { recursive: true });
    await server?.discard();
  }
});
