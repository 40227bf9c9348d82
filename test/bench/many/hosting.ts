// What a server with messages and notifications spends on one event and on single requests, among few and among many associations.
import { readFileSync, rmSync } from 'node:fs';
import { setTimeout as pause } from 'node:timers/promises';
import { mapAsync, range } from 'es-toolkit';
import { Receivers } from '../../api/messages/receivers';
import { addDevice } from '../../api/push/device';
import { PushService } from '../../api/push/push-service';
import { Client, moveClock } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { isTiny, type Cost } from '../figures';
import { settings } from '../pages/data';
import { timeOfThreads } from '../pages/meter';
import { associationId, copyData, memberCount, phoneOf, waitUntilPrepared } from './data';
import { measureRequests, postToFirstPage } from './requests';

const publicUrl = { JOINTLY_PUBLIC_URL: 'http://127.0.0.1:4310' };
const few = 10;
const minute = isTiny ? 0 : 60_000;

interface Measured {
  /** Processor times in milliseconds, by what was done. */
  readonly times: Readonly<Record<string, number>>;
  readonly asked: number;
  readonly codes: number;
  readonly dailySearch: number;
  readonly megabytes: number;
}

const eventAndMinute = 'one event and the following minute';

/**
 * Waits until the search for messages has ended. The search pauses for up to a minute between its
 * rounds, so the server must have been idle for that long. Returns the processor time of the busy seconds.
 */
async function waitForSearch(server: SpawnedServer, size: number): Promise<number> {
  const secondsToWait = isTiny ? 1 : Math.min(size + 5, 65);
  let used = 0;
  for (let idleSeconds = 0; idleSeconds < secondsToWait; idleSeconds++) {
    const before = timeOfThreads(server.pid);
    await pause(1_000);
    const inSecond = timeOfThreads(server.pid) - before;
    if (inSecond < 40 || isTiny) continue;
    used += inSecond;
    idleSeconds = 0;
  }
  return used;
}

/** The clock passes a full ten minutes meanwhile, when messages can fall due. */
async function measureEvent(server: SpawnedServer, time: string, wait = minute): Promise<number> {
  const coordinator = await Client.of(server, `coordinator@${associationId(0)}`, associationId(0));
  const before = timeOfThreads(server.pid);
  await coordinator.does('registerSupplier', { name: `Mill ${time}` });
  await pause(wait / 2);
  await moveClock(server, time);
  await pause(wait / 2);
  return timeOfThreads(server.pid) - before;
}

/** The members of the last associations ask at the same moment, and from the same address. */
async function askForCodes(server: SpawnedServer, receivers: Receivers, size: number) {
  const asked = Math.min(30, size * memberCount);
  const phones = range(asked).map((n) => phoneOf(size - 1 - Math.floor(n / memberCount), n % memberCount));
  const deadline = Date.now() + 60_000;
  await mapAsync(phones, (to) => postToFirstPage(server, { to }));
  const hasCode = (phone: string) => receivers.posts.some(({ to, type }) => to === phone && type === 'sign_in.code');
  while (!phones.every(hasCode) && Date.now() < deadline) await pause(100);
  return { asked, codes: phones.filter(hasCode).length };
}

const readPeakMegabytes = (pid: number): number =>
  Number(/VmHWM:\s*(\d+)/.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))![1]) / 1_024;

async function measureServer(server: SpawnedServer, receivers: Receivers, size: number): Promise<Measured> {
  await waitUntilPrepared(server);
  // A start searches everybody, as each day does.
  const dailySearch = await waitForSearch(server, size);
  // The first event warms up the code.
  await measureEvent(server, '2026-01-05T08:10:00Z', minute / 2);
  const event = await measureEvent(server, '2026-01-05T08:20:00Z');
  const codes = await askForCodes(server, receivers, size);
  const times = { [eventAndMinute]: event, ...(await measureRequests(server)) };
  return { times, ...codes, dailySearch, megabytes: readPeakMegabytes(server.pid) };
}

/** A quarter of each association's members turn notifications on. That is not measured, so it has a server of its own. */
async function addDevices(directory: string, size: number, service: PushService): Promise<void> {
  const server = await SpawnedServer.start(directory, { ...settings, ...service.settings, ...publicUrl });
  await waitUntilPrepared(server);
  for (const id of range(size).map(associationId))
    await mapAsync(range(Math.ceil(memberCount / 4)), async (member) =>
      addDevice(server, service, await Client.of(server, `delegate${member}@${id}`, id)),
    );
  await server.stop();
}

async function measureSize(size: number): Promise<Measured> {
  const directory = await copyData(size);
  const receivers = await Receivers.start();
  const service = await PushService.start();
  await addDevices(directory, size, service);
  const server = await SpawnedServer.start(directory, { ...receivers.settings, ...service.settings, ...publicUrl });
  try {
    return await measureServer(server, receivers, size);
  } finally {
    await server.stop();
    await receivers.stop();
    await service.stop();
    rmSync(directory, { recursive: true });
  }
}

export async function measureHosting(size: number): Promise<Cost[]> {
  const large = await measureSize(size);
  const small = size > few ? await measureSize(few) : large;
  const { asked, codes, dailySearch, megabytes } = large;
  const ratios = Object.entries(large.times).map(([name, time]) => ({
    name: `${name}, among ${size} beside ${few}`,
    used: [time / small.times[name]!],
    unit: 'times',
    ...(name === eventAndMinute && { atMost: 1.5 }),
    note: `${time.toFixed(1)} ms beside ${small.times[name]!.toFixed(1)} ms`,
  }));
  return [
    { name: `of ${asked} people, no code within a minute`, used: [asked - codes], unit: 'people', atMost: 0 },
    ...ratios,
    { name: `searching ${size} associations, at a start and once a day`, used: [dailySearch / 1_000], unit: 's' },
    {
      name: `most memory with ${size} associations`,
      used: [megabytes],
      unit: 'MB',
      atMost: 400,
      note: `${small.megabytes.toFixed(0)} MB with ${few}`,
    },
  ];
}
