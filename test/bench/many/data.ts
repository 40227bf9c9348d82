// The data of a server that hosts many associations. Each has 12 members with telephones, a machine and a billed round.
import { randomUUID } from 'node:crypto';
import { cpSync, existsSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { mapAsync, range } from 'es-toolkit';
import { messagesStream } from '@jointly/domain';
import { LogRows } from '@jointly/event-store';
import { platform } from '@jointly/kernel';
import { isReachedBy, Receivers } from '../../api/messages/receivers';
import type { Health } from '../../support/harness/caught-up';
import { Client, eventually } from '../../support/harness/client';
import { freshDirectory, SpawnedServer } from '../../support/harness/spawned-server';
import { agreed, billed, opened } from '../../support/scenes/mill';
import { found } from '../../support/scenes/village';
import { pressInService } from '../../support/scenes/workshop';
import { isTiny } from '../figures';
import { settings } from '../pages/data';

export const memberCount = isTiny ? 2 : 12;

const longestWait = 30 * 60_000;

const digits = (number: number, length: number): string => String(number).padStart(length, '0');

export const associationId = (association: number): string => `club${digits(association, 4)}`;

export const phoneOf = (association: number, member: number): string =>
  `+251911${digits(association, 4)}${digits(member, 2)}`;

async function playAssociation(server: SpawnedServer, number: number): Promise<void> {
  const village = await found(server, associationId(number), memberCount);
  const { members } = village;
  await mapAsync(members, ({ personId }, at) => isReachedBy(village, personId, { phone: phoneOf(number, at) }));
  await pressInService(village);
  const roundId = await opened(village, (await agreed(village)).agreementId, 1);
  // The baskets have the 100 pieces of salt that `billed` expects.
  const eight = 8;
  await mapAsync(members, ({ by, enterpriseId }, at) => {
    const quantity = String(at === 0 ? 100 - eight * (memberCount - 1) : eight);
    return by.does('setBasket', { roundId, enterpriseId, lines: [{ article: 'S1', quantity }] });
  });
  await billed(village, roundId);
}

/** Plays five associations at a time, so that their events share commits. */
async function playAll(server: SpawnedServer, count: number): Promise<void> {
  // On a busy machine, the read models fall behind now and then.
  Client.repeatedErrors = ['OVERLOADED', 'PROJECTION_BEHIND'];
  const left = range(count).values();
  await mapAsync(range(5), async () => {
    for (const number of left) {
      await playAssociation(server, number);
      if (number % 50 === 49) console.error(`${number + 1} of ${count} associations are played.`);
    }
  });
}

/** Read models and processes that are new since the data were played read the whole log, which takes minutes. */
export async function waitUntilPrepared(server: SpawnedServer): Promise<void> {
  const isDone = ({ ready, projections, processes }: Health) =>
    ready && [...projections, ...processes].every(({ lag }) => lag === 0);
  await eventually(
    async () => (await (await fetch(`${server.url}/health/ready`)).json()) as Health,
    isDone,
    longestWait,
  );
}

/** The first start with messages records all open tasks as known. That happens once, so it is not measured. */
async function prepare(directory: string): Promise<void> {
  const receivers = await Receivers.start();
  const server = await SpawnedServer.start(directory, { ...settings, ...receivers.settings });
  const log = new LogRows(join(directory, 'log'));
  try {
    await eventually(async () => log.inStream(messagesStream(platform, 'main')).length, Boolean, longestWait);
    await waitUntilPrepared(server);
  } finally {
    log.close();
    await server.stop();
    await receivers.stop();
  }
}

async function play(count: number): Promise<string> {
  const server = await SpawnedServer.start(undefined, settings);
  await playAll(server, count).finally(() => server.stop());
  return server.directory;
}

/** A copy of the data of this many associations. They are kept in the folder `JOINTLY_BENCH_DATA`, if that is set. */
export async function copyData(count: number): Promise<string> {
  const folder = process.env['JOINTLY_BENCH_DATA'];
  const kept = folder && join(folder, `many-${count}`);
  if (kept && !existsSync(kept)) {
    const played = await play(count);
    cpSync(played, `${kept}.part`, { recursive: true });
    renameSync(`${kept}.part`, kept);
    rmSync(played, { recursive: true });
  }
  const directory = kept || (await play(count));
  if (!isTiny) await prepare(directory);
  Client.keyPrefix = randomUUID();
  if (!kept) return directory;
  const copy = freshDirectory();
  cpSync(kept, copy, { recursive: true });
  return copy;
}
