import { randomBytes, randomUUID } from 'node:crypto';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { mapAsync } from 'es-toolkit';
import { startStandIn } from '../../storage/eventstoredb/stand-in/stand-in';
import { Client, eventually, moveClock } from '../../support/harness/client';
import { jointly } from '../../support/harness/command-line';
import { freshDirectory, SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { found } from '../../support/scenes/village';
import { addDevice } from './device';
import { PushService } from './push-service';

/** A zone in which it is about noon now. */
function findZoneAtNoon(): string {
  const offset = 12 - new Date().getUTCHours();
  return `Etc/GMT${offset > 0 ? '-' : '+'}${Math.abs(offset)}`;
}

test('Two servers send each notification once', async () => {
  const service = await PushService.start();
  const standIn = await startStandIn();
  const papers = freshDirectory();
  const settings = {
    ...service.settings,
    JOINTLY_EVENT_STORE_URL: standIn.url,
    JOINTLY_MASTER_KEY: randomBytes(32).toString('base64'),
    JOINTLY_CLOCK: 'wall',
    JOINTLY_PAPERS_DIR: papers,
  };
  const here = await SpawnedServer.here(undefined, settings);
  const village = await found(here, 'village', 8, ['coordinator', 'treasurer'], { timeZone: findZoneAtNoon() });
  const there = await SpawnedServer.here(undefined, settings);
  afterTest(async () => {
    for (const server of [here, there]) await server.discard();
    standIn.stop();
    await service.stop();
    rmSync(papers, { recursive: true });
  });
  const devices = await mapAsync(village.members, ({ by }) => addDevice(here, service, by));
  // While one server waits for the answers, the other has time for a round of its own.
  service.beforeAnswering = () => new Promise((resolve) => setTimeout(resolve, 1_500));
  const notify = async (text: string) => {
    await village.by.coordinator.on(there).does('sendNotice', { text });
    for (const { inbox } of devices) expect((await inbox.next()).body).toBe(`Almaz writes: ${text}\nVillage`);
  };
  for (const text of ['One', 'Two', 'Three']) await notify(text);
  await here.stop();
  await notify('Four');
  expect(service.requestCount).toBe(4 * devices.length);
});

test('Notifications go on after a kill, a restart and a restore, but not from a copy at another address', async () => {
  const service = await PushService.start();
  const settings = { ...service.settings, JOINTLY_PUBLIC_URL: 'https://jointly.example.org' };
  const directory = freshDirectory();
  const backups = freshDirectory();
  let server = await SpawnedServer.start(directory, settings);
  afterTest(async () => {
    await server.discard();
    await service.stop();
    rmSync(backups, { recursive: true });
  });
  const village = await found(server, 'village', 2, ['coordinator', 'treasurer']);
  const { inbox } = await addDevice(server, service, village.members[0]!.by);
  const signIn = (subject: string) => Client.of(server, `${subject}@village`, 'village');
  const notify = async (text: string) =>
    (await signIn('coordinator')).does('sendNotice', { text, idempotencyKey: randomUUID() });

  await step('a notification that a killed server had claimed is sent once its claim has lapsed', async () => {
    service.beforeAnswering = () => new Promise(() => {});
    await notify('One');
    await eventually(async () => service.requestCount, Boolean);
    await server.stop('SIGKILL');
    service.beforeAnswering = async () => undefined;
    server = await SpawnedServer.here(directory, settings);
    await moveClock(server, '2026-01-05T08:03:00Z');
    expect(await inbox.next()).toMatchObject({
      body: 'Almaz writes: One\nVillage',
      subject: settings.JOINTLY_PUBLIC_URL,
    });
  });

  await step('a restored server has the same key, and repeats nothing', async () => {
    await server.stop();
    const backup = join(backups, 'monday');
    expect((await jointly(directory, ['store', 'backup', backup])).code).toBe(0);
    expect((await jointly(directory, ['store', 'restore', backup, '--replace'])).code).toBe(0);
    expect((await jointly(directory, ['projections', 'rebuild'])).code).toBe(0);
    server = await SpawnedServer.here(directory, settings);
    await moveClock(server, '2026-01-05T09:00:00Z');
    await notify('Two');
    expect((await inbox.next()).body).toBe('Almaz writes: Two\nVillage');
  });

  await step('a practice restore notifies only those who subscribed there', async () => {
    await server.stop();
    server = await SpawnedServer.here(directory, service.settings);
    const tester = await addDevice(server, service, await signIn('delegate1'));
    await notify('Three');
    await tester.inbox.next();
    await server.stop();
    expect(inbox.unread).toEqual([]);
  });
});
