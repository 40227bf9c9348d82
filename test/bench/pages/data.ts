// The data of the associations whose pages are measured.
import { randomUUID } from 'node:crypto';
import { cpSync, existsSync, mkdirSync, renameSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { caughtUp } from '../../support/harness/caught-up';
import { Client } from '../../support/harness/client';
import { freshDirectory, SpawnedServer } from '../../support/harness/spawned-server';
import { playYears } from './years';

export interface Size {
  readonly members: number;
  readonly years: number;
}

/** The bench asks for more than a person does. */
export const settings = { JOINTLY_WORK_PER_PERSON: '1000000', JOINTLY_LOG_LEVEL: 'error' };

/** Making the read models of a year again takes longer than `caughtUp` waits. */
export async function prepared(server: SpawnedServer): Promise<void> {
  while (!(await fetch(`${server.url}/health/ready`)).ok) await pause(1_000);
  await caughtUp(server);
}

/** A copy of the data of an association of this size. They are kept in the folder `JOINTLY_BENCH_DATA`, if that is set. */
export async function copyData({ members, years }: Size): Promise<string> {
  const folder = process.env['JOINTLY_BENCH_DATA'];
  const kept = folder && join(folder, `${members}x${years}`);
  const isBuilt = kept && existsSync(kept);
  const directory = isBuilt ? kept : freshDirectory();
  // Kept data are opened too, so that read models of an earlier version are made again only once.
  const server = await SpawnedServer.start(directory, settings);
  await (isBuilt ? prepared(server) : playYears(server, members, years)).finally(() => server.stop());
  if (!kept) return directory;
  if (!isBuilt) {
    mkdirSync(folder, { recursive: true });
    cpSync(directory, `${kept}.part`, { recursive: true });
    renameSync(`${kept}.part`, kept);
    return directory;
  }
  Client.keyPrefix = randomUUID();
  const copy = freshDirectory();
  cpSync(kept, copy, { recursive: true });
  return copy;
}

/** Starts a server on data of its own. */
export const startAssociation = async (size: Size): Promise<SpawnedServer> =>
  SpawnedServer.start(await copyData(size), settings);
