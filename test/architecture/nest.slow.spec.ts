import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, readdirSync, rmSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import type { Readable } from 'node:stream';
import { caughtUp } from '../support/harness/caught-up';
import { freshDirectory } from '../support/harness/spawned-server';
import { afterTest } from '../support/harness/story';
import { root } from './tree';

/** Copies the project without dist/, which other tests are using. */
function copyProject(): string {
  const folder = freshDirectory();
  const files = readdirSync(root, { withFileTypes: true }).flatMap((entry) => (entry.isFile() ? entry.name : []));
  for (const name of [...files, 'apps', 'libs', 'test/support'])
    cpSync(join(root, name), join(folder, name), { recursive: true });
  for (const name of ['node_modules', 'scripts', 'docs']) symlinkSync(join(root, name), join(folder, name));
  afterTest(() => rmSync(folder, { recursive: true }));
  return folder;
}

async function readAddress(output: Readable): Promise<string> {
  const lines: string[] = [];
  for await (const line of createInterface({ input: output })) {
    if (line.startsWith('{"listening":')) return JSON.parse(line).listening;
    lines.push(line);
  }
  throw new Error(`The server did not start:\n${lines.join('\n')}`);
}

test('nest build compiles the whole product and no tests, and nest start runs it', async () => {
  const cwd = copyProject();
  const env = { PATH: process.env['PATH'], JOINTLY_PORT: '0', JOINTLY_DATA_DIR: join(cwd, 'data') };
  const cli = 'node_modules/@nestjs/cli/bin/nest.js';
  const nest = (...args: string[]) =>
    spawn(process.execPath, [cli, ...args], { cwd, env, stdio: ['ignore', 'pipe', 'inherit'] });

  expect(await once(nest('build'), 'exit')).toEqual([0, null]);
  const built = readdirSync(join(cwd, 'dist'), { recursive: true, encoding: 'utf8' });
  expect(built.filter((file) => /^test\b|\.spec\./.test(file))).toEqual([]);
  expect(built).toContain('apps/verifier/jointly-verifier.html');

  // A shell would not pass on the signal that stops the server.
  const server = nest('start', '--no-shell');
  const ended = once(server, 'exit');
  afterTest(() => server.kill() && ended);
  const url = await readAddress(server.stdout);
  await caughtUp({ url });
  expect(await (await fetch(url, { headers: { accept: 'text/html' } })).text()).toContain('<main');
  expect((await fetch(`${url}/look/worker.js`)).status).toBe(200);
});
