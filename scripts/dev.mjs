// Runs the server, and starts it again when a source file changes. Types are not checked here: `npm run types` does that.
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { setTimeout as pause } from 'node:timers/promises';
import { sourceVersions } from './compile.mjs';

/** Builds and starts the server. @returns a function that stops it, or undefined if the build failed */
function start() {
  const { status } = spawnSync(process.execPath, ['scripts/build.mjs', '--no-bundle'], { stdio: 'inherit' });
  if (status !== 0) return console.error('The build failed. Waiting for a change.');
  // The server stops when the channel `ipc` closes, on every system, and even if this process is killed.
  const server = spawn(process.execPath, ['dist/apps/api/src/main.js'], {
    stdio: ['ignore', 'inherit', 'inherit', 'ipc'],
  });
  const ended = once(server, 'exit').then(([code]) => code && console.error('The server ended. Waiting for a change.'));
  return async () => {
    if (server.connected) server.disconnect();
    await ended;
  };
}

// Comparing the files works alike on every system and with every editor, which `fs.watch` does not.
let runningVersions;
let stop;
for (;;) {
  const versions = JSON.stringify(sourceVersions(['apps', 'libs']));
  if (versions !== runningVersions) {
    runningVersions = versions;
    await stop?.();
    stop = start();
  }
  await pause(400);
}
