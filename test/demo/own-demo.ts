// The demo is played once in a run of Jest. Each spec that needs it gets a server on a copy of its data.
import { cpSync, readdirSync } from 'node:fs';
import { caughtUp } from '../support/harness/caught-up';
import { freePort } from '../support/harness/free-port';
import { copyOfOncePerRun, oncePerRun } from '../support/harness/once-per-run';
import { freshDirectory, SpawnedServer } from '../support/harness/spawned-server';
import { spawnDemo, waitUntilReady, withTemporaryFolder, type Ready } from './demo-process';
import { visitEarly, visitStartPage } from './demo-start-page';

/** What is set for an installation of the person's own is not for a demonstration, except where it listens. */
const ownSettings = { JOINTLY_PORT: '0', JOINTLY_EVENT_STORE_URL: 'esdb://nowhere', JOINTLY_MASTER_KEY: 'x' };

/** Plays the demo and copies its data. The start page ends with the demo, so this notes what visitors found there. */
async function playInto(folder: string) {
  const temporary = freshDirectory();
  const port = await freePort();
  const demo = spawnDemo(['--json', `--page-port=${port}`], { ...ownSettings, ...withTemporaryFolder(temporary) });
  try {
    const played = waitUntilReady(demo);
    const [ready, early] = await Promise.all([played, visitEarly(`http://127.0.0.1:${port}/`, played)]);
    // The clock stands still, so nothing is written from then on.
    await caughtUp(ready);
    cpSync(ready.dataDirectory, folder, { recursive: true });
    const late = await visitStartPage(ready);
    await demo.stop(process.platform === 'win32' ? 'SIGTERM' : 'SIGHUP');
    return { ready, early, late, leftovers: readdirSync(temporary) };
  } finally {
    await demo.stop();
  }
}

export const watchDemo = async () => (await oncePerRun('demo', playInto)).result;

/** Starts a server, until the spec ends. The tokens and links in `ready` and in the start page's HTML work on it. */
export async function startOwnDemo(settings: Record<string, string> = {}, start = SpawnedServer.here) {
  const { folder, result } = await copyOfOncePerRun('demo', playInto);
  const server = await start(folder, { JOINTLY_WORK_PER_PERSON: '1000000', ...settings });
  await caughtUp(server);
  const readdress = (text: string): string => text.replaceAll(result.ready.url, server.url);
  const ready: Ready = { ...JSON.parse(readdress(JSON.stringify(result.ready))), dataDirectory: folder };
  return { server, ready, startPage: readdress(result.late.html) };
}
