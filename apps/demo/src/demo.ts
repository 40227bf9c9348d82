import type { KeyObject } from 'node:crypto';
import { join } from 'node:path';
import { once } from 'es-toolkit';
import { openKeys } from '@jointly/privacy';
import { silent, terminalProgress } from '@jointly/terminal';
import { announcementAsJson, earlyInvitationTo, invitationTo } from './announcement';
import { createDirectory, removeLeftovers } from './directory';
import { choosePort, startServer } from './server-process';
import { Entrance } from './start-page/entrance';
import { StartPageServer } from './start-page/server';
import { playAllStories, prepareStage, storyBegins, waitForReadModels, type Stage } from './stories';

export interface DemoOptions {
  readonly json: boolean;
  /** If absent, port 4000 is used, or any free port if 4000 is taken. */
  readonly port?: number;
  /** The port of the start page. If absent, any free port is used. */
  readonly pagePort?: number;
}

/**
 * The server derives ids from this secret. The demonstration uses a fixed one, so that every run makes the same ids.
 * When a cost is shared, the ids decide who pays an odd cent, so every run has the same amounts too.
 */
const logSecret = Buffer.alloc(32, 'demonstration');

/**
 * Starts a server in a temporary directory, plays the story through the public API, and keeps the server running until
 * it is stopped.
 */
export async function demo(options: DemoOptions): Promise<void> {
  const stopped = waitForStop();
  if (!options.json)
    console.error(
      'Starting a server and playing stories of several associations on it. A link follows the first story.',
    );
  removeLeftovers();
  const directory = createDirectory();
  // The key store is created before the server starts, since the server would create it with a random secret.
  const noGivenMasterKey = undefined;
  const keys = openKeys(join(directory, 'keys'), noGivenMasterKey, logSecret);
  keys.store.close();
  const server = startServer(buildSettings(directory, options.port ?? (await choosePort(4000))));
  const run = async (): Promise<void> => {
    await present(await prepareStage(await server.url, directory), keys.secrets.session, options);
    await server.ended;
  };
  // Windows can't remove files that the server still has open.
  await Promise.race([run(), stopped]).finally(() => server.stop());
}

const buildSettings = (directory: string, port: number) => ({
  JOINTLY_DATA_DIR: directory,
  JOINTLY_PORT: String(port),
  JOINTLY_CLOCK: 'controlled',
  JOINTLY_CLOCK_START: storyBegins,
  JOINTLY_LOG_LEVEL: process.env['JOINTLY_LOG_LEVEL'] ?? 'warn',
  // This lifts the limit on the work that one person may cause. Only one visitor uses the demonstration.
  JOINTLY_WORK_PER_PERSON: '100000',
  // Web pages usually run at these addresses while they are being developed.
  JOINTLY_CORS_ORIGINS: 'http://localhost:5173,http://localhost:3000',
});

/** Plays the stories, and offers them on the start page as they end. */
async function present(stage: Stage, sessionKey: KeyObject, { json, pagePort }: DemoOptions): Promise<void> {
  const page = new StartPageServer(new Entrance(stage.clock, sessionKey));
  const address = await page.listen(pagePort);
  const inviteEarly = once(() => console.log(earlyInvitationTo(address)));
  const progress = json ? silent : terminalProgress();
  // The bar hides the terminal's cursor until it ends.
  process.once('exit', () => progress.end());
  const played = await playAllStories(stage, progress, async (sights) => {
    await waitForReadModels(stage.url);
    page.offer(sights);
    if (!json) inviteEarly();
  });
  await page.offerAll(played);
  console.log(json ? await announcementAsJson(played, address) : invitationTo(address));
}

/**
 * Resolves when the demo is told to stop, its terminal closes, or its output can't be written. The listeners stay, since
 * npm passes a signal on a second time, which would otherwise end the process before it has removed its data.
 */
function waitForStop(): Promise<unknown> {
  return new Promise((resolve) => {
    for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP', 'SIGQUIT', 'SIGBREAK']) process.on(signal, resolve);
    for (const output of [process.stdout, process.stderr]) output.on('error', resolve);
  });
}
