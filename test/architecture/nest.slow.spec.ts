import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { caughtUp } from '../support/harness/caught-up';
import { afterTest } from '../support/harness/story';
import { copyProject, readAddresses } from './project-copy';

test('nest start builds the whole product and no tests, as nest build does, and runs it', async () => {
  const cwd = copyProject(['apps', 'libs', 'test/support'], ['docs']);
  afterTest(() => rmSync(cwd, { recursive: true }));
  const env = { PATH: process.env['PATH'], JOINTLY_PORT: '0', JOINTLY_DATA_DIR: join(cwd, 'data') };
  const cli = 'node_modules/@nestjs/cli/bin/nest.js';
  // A shell would not pass on the signal that stops the server.
  const server = spawn(process.execPath, [cli, 'start', '--no-shell'], {
    cwd,
    env,
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  const ended = once(server, 'exit');
  afterTest(() => server.kill() && ended);
  const url = await readAddresses(server.stdout).next();

  const built = readdirSync(join(cwd, 'dist'), { recursive: true, encoding: 'utf8' });
  expect(built.filter((file) => /^test\b|\.spec\./.test(file))).toEqual([]);
  expect(built).toContain('apps/verifier/jointly-verifier.html');
  await caughtUp({ url });
  expect(await (await fetch(url, { headers: { accept: 'text/html' } })).text()).toContain('<main');
  expect((await fetch(`${url}/look/worker.js`)).status).toBe(200);
});
