// Tells all members of an approved deal by notifications. Each member has two devices.
import { setTimeout as pause } from 'node:timers/promises';
import { chunk, mapAsync } from 'es-toolkit';
import { enterMembers } from '../api/messages/crowd';
import { proposeDeal } from '../api/push/deal';
import { openSession, turnOn } from '../api/push/device';
import { PushService, type Inbox } from '../api/push/push-service';
import { caughtUp } from '../support/harness/caught-up';
import { verdict, type Client } from '../support/harness/client';
import { codesFor } from '../support/harness/sign-in';
import { SpawnedServer } from '../support/harness/spawned-server';
import { found, type Village } from '../support/scenes/village';
import type { Cost } from './figures';

/** Asks for the coordinator's name until `isOver`. Returns the times that the answers took, in milliseconds. */
export async function answerTimes(client: Client, isOver: () => boolean): Promise<number[]> {
  const durations: number[] = [];
  while (!isOver()) {
    const start = performance.now();
    await client.ask('{ me { person { name } } }');
    durations.push(performance.now() - start);
    await pause(100);
  }
  return durations.sort((shorter, longer) => shorter - longer);
}

/** Signs each member in once more, and turns that device's notifications on. */
async function addDevices(server: SpawnedServer, village: Village, service: PushService): Promise<Inbox[]> {
  const { messages } = await village.by.coordinator.ask('{ messages { person { id name } } }');
  const people: { id: string; name: string }[] = messages.map(({ person }: { person: object }) => person);
  const ownerIds = people.filter(({ name }) => name.startsWith('Owner')).map(({ id }) => id);
  const inboxes: Inbox[] = [];
  for (const group of chunk(ownerIds, 20)) {
    const devices = await mapAsync(await codesFor(village, group), async (halves) =>
      turnOn(await openSession(server, village.by.coordinator, halves.join('')), service),
    );
    inboxes.push(...devices.map(({ inbox }) => inbox));
  }
  return inboxes;
}

export async function measureNotifications(people = 600): Promise<Cost[]> {
  const service = await PushService.start();
  const server = await SpawnedServer.start(undefined, { ...service.settings, JOINTLY_WORK_PER_PERSON: '1000000' });
  const village = await found(server, 'village', 0, ['coordinator', 'treasurer', 'approver']);
  await enterMembers(village, people);
  const inboxes = [...(await addDevices(server, village, service)), ...(await addDevices(server, village, service))];
  service.beforeAnswering = () => pause(200);
  // The approval follows the proposal at once. So it falls into the search and the pause that the proposal causes.
  const proposed = await proposeDeal(village);
  await caughtUp(server);
  const start = performance.now();
  await village.by.approver.does('decide', verdict(proposed));
  const isOver = () => inboxes.every(({ received }) => received.length > 0) || performance.now() > start + 300_000;
  const times = await answerTimes(village.by.coordinator, isOver);
  const seconds = (performance.now() - start) / 1_000;
  await server.discard();
  await service.stop();
  if (!inboxes.every(({ received }) => received.length === 1)) throw new Error('Not each device got one notification.');
  return [
    { name: `a deal on ${inboxes.length} devices of ${people} members`, used: [seconds], unit: 's', atMost: 30 },
    { name: `the slowest of ${times.length} answers meanwhile`, used: times.slice(-1), unit: 'ms', atMost: 100 },
  ];
}
