import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { instant } from '@jointly/kernel';
import { openKeys, openLocalIssuer } from '@jointly/privacy';
import { isCaughtUp, silent, terminalProgress, type Progress } from '@jointly/terminal';
import { announcementAsJson, invitationTo } from './announcement';
import { ServerClock } from './clock';
import { createActorFactory, foundAssociation, createScenePlayer } from './founding';
import type { Played } from './guests';
import { eventually } from './play/questions';
import { foundConsortia } from './play/consortium/story';
import { shareEquipment } from './play/equipment/story';
import { foundExportCompany } from './play/export-company/story';
import { goToFair } from './play/fair';
import { markShoes } from './play/mark';
import { recordPastActions } from './play/past-actions';
import { electLeader, inviteAuditor } from './play/people';
import { planAhead, prepareRefinery, revisePlan } from './play/programme';
import { orderSupplies } from './play/rounds';
import { sellCocoa } from './play/sale';
import { playOilPressersYear } from './play/story';
import { foundWeavers } from './play/weavers';
import { choosePort, startServer, type ServerProcess } from './server-process';
import { serveStartPage } from './start-page/server';
import { oilProducers } from './story/association';

export interface DemoOptions {
  readonly json: boolean;
  /** If absent, port 4000 is used, or any free port if 4000 is taken. */
  readonly port?: number;
}

/**
 * The server derives ids from this secret. The demonstration uses a fixed one, so that every run makes the same ids.
 * When a cost is shared, the ids decide who pays an odd cent, so every run has the same amounts too.
 */
const logSecret = Buffer.alloc(32, 'demonstration');

/**
 * A Monday. The story begins with the founding of companies, an association and a quality mark; then members share
 * machines and a nursery, sell cocoa and go to a fair; then oil pressers buy seed and packaging for a year. Weavers
 * follow their plan during all that time.
 */
const storyBegins = '2024-01-01T06:00:00.000Z';
const sharingBegins = instant('2025-03-03T06:00:00.000Z');
const purchasesBegin = instant('2025-05-12T06:00:00.000Z');

/**
 * Starts a server in a temporary directory, plays the story through the public API, and keeps the server running until
 * it is stopped.
 */
export async function demo({ json, port }: DemoOptions): Promise<void> {
  if (!json)
    console.error('Starting a server and playing stories of several associations on it. This takes about a minute.');
  const directory = mkdtempSync(join(tmpdir(), 'jointly-demo-'));
  process.once('exit', () => rmSync(directory, { recursive: true, force: true }));
  // The key store is created before the server starts, since the server would create it with a random secret.
  const noGivenMasterKey = undefined;
  const keys = openKeys(join(directory, 'keys'), noGivenMasterKey, logSecret);
  keys.store.close();
  const server = await startServer({
    JOINTLY_DATA_DIR: directory,
    JOINTLY_PORT: String(port ?? (await choosePort(4000))),
    JOINTLY_CLOCK: 'controlled',
    JOINTLY_CLOCK_START: storyBegins,
    JOINTLY_LOG_LEVEL: process.env['JOINTLY_LOG_LEVEL'] ?? 'warn',
    // This lifts the limit on the work that one person may cause. Only one visitor uses the demonstration.
    JOINTLY_WORK_PER_PERSON: '100000',
    // Web pages usually run at these addresses while they are being developed.
    JOINTLY_CORS_ORIGINS: 'http://localhost:5173,http://localhost:3000',
  });
  stopOnSignals(server);
  try {
    const played = await playAllStories(server.url, directory, json ? silent : terminalProgress());
    const startPage = await serveStartPage(played);
    console.log(json ? await announcementAsJson(played, startPage) : invitationTo(startPage));
  } catch (error) {
    server.stop();
    throw error;
  }
  await server.ended;
}

/** Plays the stories of all associations in the order of their dates, and waits until the read models show them. */
async function playAllStories(url: string, directory: string, progress: Progress): Promise<Played> {
  const createActor = createActorFactory(url, await openLocalIssuer(directory));
  const { token: operatorToken } = await createActor(oilProducers.association.id, 'operator');
  const clock = await ServerClock.of(url, operatorToken);
  const playScene = createScenePlayer(createActor, clock, progress);
  const weavers = await foundWeavers(playScene, createActor);
  const consortia = await foundConsortia(playScene);
  const mark = await markShoes(consortia.guarantees.cast, clock, progress);
  const exporters = await foundExportCompany(playScene);

  await clock.passTo(sharingBegins);
  const equipment = await shareEquipment(playScene, clock);
  const saleId = await sellCocoa(equipment.nursery.cast, clock, progress);
  const campaignId = await goToFair(equipment.cuttingTable.cast, clock, progress);

  await clock.passTo(purchasesBegin);
  progress.begin('Fifty oil producers found their association', oilProducers.members.length);
  const cast = await foundAssociation(oilProducers, createActor, () => progress.step());
  progress.end();
  await planAhead(cast);
  const leader = await electLeader(cast, clock);
  const story = await playOilPressersYear(cast, clock, progress);
  await revisePlan(cast, [...story.settled, story.failed]);
  await prepareRefinery(cast, clock.now);
  const auditor = await inviteAuditor(cast, clock, createActor);
  await orderSupplies(consortia.guarantees.cast, clock, progress);
  await recordPastActions(equipment.cuttingTable.cast, clock);

  await waitForReadModels(url);
  return {
    url,
    directory,
    cast,
    leader,
    auditor,
    consortia,
    exporters,
    weavers,
    equipment,
    saleId,
    campaignId,
    mark,
    operatorToken,
    story,
    now: clock.now,
  };
}

function waitForReadModels(url: string): Promise<true> {
  const failureReason = 'the read models do not catch up';
  const askAgain = undefined;
  return eventually(failureReason, async () => ((await isCaughtUp(url)) ? true : askAgain));
}

function stopOnSignals(server: ServerProcess): void {
  for (const signal of ['SIGINT', 'SIGTERM'] as const) process.once(signal, () => server.stop());
}
