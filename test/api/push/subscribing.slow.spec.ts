import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { range } from 'es-toolkit';
import { eventually, moveClock, type Client } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { found } from '../../support/scenes/village';
import { addDevice, listSubscriptions, openSession } from './device';
import { foundTown } from './town';

const listNotified = async (coordinator: Client): Promise<string[]> =>
  (await coordinator.ask('{ notifiedPersonIds }')).notifiedPersonIds;

test('A subscription ends with its session, however that ends', async () => {
  const { village, devices, server } = await foundTown(6);
  const { coordinator, treasurer } = village.by;
  const { members } = village;
  await step('the addresses and keys are encrypted on the disk', () => {
    const folder = join(server.directory, 'sign-in/push');
    const stored = readFileSync(join(folder, readdirSync(folder)[0]!), 'latin1');
    for (const secret of Object.values(devices[0]!.inbox.subscription)) expect(stored).not.toContain(secret);
  });

  await devices[0]!.session.does('unsubscribeFromPush', {});
  await members[1]!.by.does('endSession', { sessionId: devices[1]!.sessionId });
  await members[2]!.by.does('signOutEverywhere', { personId: members[2]!.personId });
  await treasurer.does('reportLostPhone', { personId: members[3]!.personId });
  await coordinator.does('eraseEntry', { id: members[4]!.personId, reason: 'CONSENT_WITHDRAWN' });
  await coordinator.does('sendNotice', { text: 'Bring bags.' });
  await devices[5]!.inbox.next();
  expect(devices.map(({ inbox }) => inbox.received.length)).toEqual([0, 0, 0, 0, 0, 1]);
  const notifiedIds = await eventually(
    () => listNotified(coordinator),
    ({ length }) => length <= 1,
  );
  expect(members.map(({ personId }) => notifiedIds.includes(personId))).toEqual([
    false,
    false,
    false,
    false,
    false,
    true,
  ]);
  const { reach } = await coordinator.ask('{ reach { notifiedCount unreachedNames } }');
  expect({ ...reach, unreachedNames: reach.unreachedNames.sort() }).toEqual({
    notifiedCount: 1,
    unreachedNames: range(5).map((n) => `Presser ${n}`),
  });
});

test('A subscription ends after 180 days in which its session was not used', async () => {
  const { village, server } = await foundTown(1);
  expect(await listNotified(village.by.coordinator)).toHaveLength(1);
  await moveClock(server, '2026-07-10T09:00:00Z');
  expect(
    await eventually(
      () => listNotified(village.by.coordinator),
      ({ length }) => length === 0,
    ),
  ).toEqual([]);
});

test('A person has ten devices at most, and a browser belongs to whoever subscribed there last', async () => {
  const { server, service, village, devices } = await foundTown(2, { JOINTLY_WORK_PER_PERSON: '100000' });
  const [one, other] = village.members;
  await devices[1]!.session.does('subscribeToPush', devices[0]!.inbox.subscription);
  expect([await listSubscriptions(one!.by), await listSubscriptions(other!.by)]).toMatchObject([[], { length: 1 }]);
  for (const _ of range(10)) await addDevice(server, service, other!.by);
  const sessionIds = (await listSubscriptions(other!.by)).map(({ sessionId }) => sessionId);
  expect(sessionIds).toHaveLength(10);
  expect(sessionIds).not.toContain(devices[1]!.sessionId);
});

test('Only a session subscribes, only at an allowed service, and a person tests only their own devices', async () => {
  const { village, devices, at } = await foundTown(2);
  const { session, inbox, sessionId } = devices[0]!;
  const refusedField = async (changes: object) =>
    (await session.say('subscribeToPush', { ...inbox.subscription, ...changes })).userErrors.map(({ path }) => path);
  expect(await village.members[0]!.by.isRefused('subscribeToPush', inbox.subscription)).toBe('NOT_PERMITTED');
  for (const endpoint of ['https://push.invalid/a', 'nothing', `${inbox.subscription.endpoint}${'a'.repeat(1_500)}`])
    expect(await refusedField({ endpoint })).toEqual(['endpoint']);
  for (const p256dh of ['AAAA', Buffer.alloc(65, 4).toString('base64url')])
    expect(await refusedField({ p256dh })).toEqual(['p256dh']);
  expect(await refusedField({ auth: 'AAAA' })).toEqual(['auth']);

  await at(5, '23:00');
  expect(await village.members[1]!.by.isRefused('sendTestPush', { sessionId })).toBe('NOT_FOUND');
  await village.members[0]!.by.does('sendTestPush', { sessionId });
  expect(await inbox.next()).toMatchObject({ title: 'Notifications work', path: '/village/devices' });
  const seenByMember = await village.members[0]!.by.ask('{ notifiedPersonIds reach { unreachedNames } }');
  expect(seenByMember).toEqual({ notifiedPersonIds: null, reach: null });
});

test('An empty list of push services turns notifications off', async () => {
  const server = await SpawnedServer.here(undefined, { JOINTLY_PUSH_SERVICES: '' });
  afterTest(() => server.discard());
  const { by } = await found(server, 'village', 0, ['coordinator', 'treasurer']);
  const session = await openSession(server, by.coordinator);
  expect(await session.ask('{ pushOffer { publicKey } }')).toEqual({ pushOffer: null });
  expect(existsSync(join(server.directory, 'sign-in/push'))).toBe(false);
});
