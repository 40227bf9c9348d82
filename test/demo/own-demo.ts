// The demo is played once in a run of Jest. Each spec that needs it gets a server on a copy of its data.
import { cpSync } from 'node:fs';
import { caughtUp } from '../support/harness/caught-up';
import { copyOfOncePerRun } from '../support/harness/once-per-run';
import { SpawnedServer } from '../support/harness/spawned-server';
import { playDemo, type Ready } from './demo-process';

async function playInto(folder: string): Promise<Ready> {
  const { ready, stop } = await playDemo({ JOINTLY_PORT: '0' });
  try {
    // The clock stands still, so nothing is written from then on.
    await caughtUp(ready);
    cpSync(ready.dataDirectory, folder, { recursive: true });
    return ready;
  } finally {
    await stop();
  }
}

/** Starts a server in this process, until the spec ends. The tokens and links in `ready` work on it. */
export async function startOwnDemo(settings: Record<string, string> = {}) {
  const { folder, result } = await copyOfOncePerRun('demo', playInto);
  const server = await SpawnedServer.here(folder, { JOINTLY_WORK_PER_PERSON: '1000000', ...settings });
  await caughtUp(server);
  const moved = JSON.parse(JSON.stringify(result).replaceAll(result.url, server.url)) as Ready;
  return { server, ready: { ...moved, dataDirectory: folder } };
}
