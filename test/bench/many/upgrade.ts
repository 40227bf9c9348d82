// Compares the time for which a prepared upgrade closes the pages with that of a restart.
import { execFile } from 'node:child_process';
import { symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import { copyDatabase } from '@jointly/event-store';
import type { HealthReport } from '@jointly/installation';
import { openDatabase } from '@jointly/sqlite';
import type { Client } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { found } from '../../support/scenes/village';
import { median } from '../figures';
import { directoryWithLog, newDirectory } from '../long-log';

const events = 100_000;
const years = 6;
const pauseBetweenWritesMs = 100;
/** A server logs each answer that says that it is not ready. */
const settings = { JOINTLY_LOG_LEVEL: 'error' };

type Start = (directory: string) => Promise<SpawnedServer>;

const secondsSince = (began: number): number => (performance.now() - began) / 1_000;

async function waitForHealth({ url }: SpawnedServer, isEnough: (report: HealthReport) => boolean): Promise<void> {
  while (!isEnough((await (await fetch(`${url}/health/ready`)).json()) as HealthReport)) await sleep(50);
}

const haveProcessesCaughtUp = ({ ready, processes }: HealthReport): boolean =>
  ready && processes.every(({ state, lag }) => state === 'running' && lag === 0);

/** Stops a server and starts another. Its pages are closed until it is ready. */
async function replace(server: SpawnedServer, directory: string, start: Start) {
  const began = performance.now();
  await server.stop();
  const successor = await start(directory);
  await waitForHealth(successor, ({ ready }) => ready);
  const closedSeconds = secondsSince(began);
  await waitForHealth(successor, haveProcessesCaughtUp);
  return { successor, closedSeconds, processSeconds: secondsSince(began) };
}

/**
 * The data directory as a version sees it that changes every read model and adds a process. It shares the log and the
 * keys with the running server.
 */
async function asSeenByNextVersion(directory: string): Promise<string> {
  const next = newDirectory();
  for (const part of ['log', 'keys', 'auth']) symlinkSync(join(directory, part), join(next, part), 'junction');
  for (const file of ['processes.db', 'snapshots.db']) await copyDatabase(join(directory, file), join(next, file));
  const processes = openDatabase(join(next, 'processes.db'));
  processes.exec(`DELETE FROM checkpoints WHERE process LIKE 'record-settlement%'`).close();
  return next;
}

/** @returns the number of commands that were sent meanwhile */
async function prepareWhileWriting(directory: string, writer: Client): Promise<number> {
  const command = [join(__dirname, '../../../apps/cli/src/main.js'), 'projections', 'prepare', '--data-dir', directory];
  const preparing = promisify(execFile)(process.execPath, command);
  const write = async (): Promise<number> => {
    let writes = 0;
    for (; preparing.child.exitCode === null && !preparing.child.signalCode; writes++) {
      await writer.does('registerSupplier', { name: `Supplier ${writes}` });
      await sleep(pauseBetweenWritesMs);
    }
    return writes;
  };
  const [writes] = await Promise.all([write(), preparing]);
  return writes;
}

/** Starts the present server. A tiny run saves the restarts, and takes its first start for one. */
async function startAndRestart(directory: string, start: Start, restartCount: number) {
  const began = performance.now();
  let server = await start(directory);
  await waitForHealth(server, haveProcessesCaughtUp);
  const restarts = restartCount === 0 ? [secondsSince(began)] : [];
  while (restarts.length < restartCount) {
    const { successor, closedSeconds } = await replace(server, directory, start);
    server = successor;
    restarts.push(closedSeconds);
  }
  return { server, restartSeconds: median(restarts) };
}

export async function measureUpgrade(isTiny: boolean): Promise<void> {
  const start: Start = (directory) => SpawnedServer[isTiny ? 'here' : 'start'](directory, settings);
  const directory = isTiny ? newDirectory() : await directoryWithLog(events, years);
  const { server, restartSeconds } = await startAndRestart(directory, start, isTiny ? 0 : 3);

  const { by } = await found(server, 'village', 0, ['coordinator', 'treasurer']);
  const next = await asSeenByNextVersion(directory);
  const began = performance.now();
  const writes = await prepareWhileWriting(next, by.coordinator);
  const preparationSeconds = secondsSince(began);
  const { successor, closedSeconds, processSeconds } = await replace(server, next, start);
  await successor.stop();

  console.log(`An upgrade of all read models on ${isTiny ? 'a few' : events.toLocaleString('en')} events`);
  console.log(`  a restart closes the pages for ${restartSeconds.toFixed(1)} s`);
  console.log(`  the preparation takes ${preparationSeconds.toFixed(1)} s, with ${writes} commands meanwhile`);
  console.log(`  the upgrade closes the pages for ${closedSeconds.toFixed(1)} s`);
  console.log(`  its processes have caught up after ${processSeconds.toFixed(1)} s`);
  console.log(`  upgrade / restart: ${(closedSeconds / restartSeconds).toFixed(2)} (goal: at most 2)`);
}
