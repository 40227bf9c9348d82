import { once } from 'node:events';
import { rmSync } from 'node:fs';
import { text } from 'node:stream/consumers';
import { uniq } from 'es-toolkit';
import { freshDirectory, spawnServer } from '../support/harness/spawned-server';

test('A server that starts on the embedded log loads only its bundles and the packages that it needs', async () => {
  const directory = freshDirectory();
  // With this, each thread prints the files that it loads.
  const server = spawnServer({ JOINTLY_DATA_DIR: directory, NODE_DEBUG: 'module' }, 'pipe');
  server.stdout.on('data', (line) => void (String(line).includes('"listening"') && server.kill()));
  const [printed] = await Promise.all([text(server.stderr), once(server, 'exit')]);
  rmSync(directory, { recursive: true });
  const loaded = [...printed.matchAll(/ load "[^"]*node_modules\/((?:@[^/]+\/)?[^/]+)/g)].map(([, name]) => name);
  expect(uniq(loaded).sort()).toEqual(['better-sqlite3']);
});
