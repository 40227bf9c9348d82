import { cpSync, readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { groupBy } from 'es-toolkit';
import { openDatabase } from '@jointly/sqlite';
import { startStandIn } from '../../storage/eventstoredb/stand-in/stand-in';
import { eventually, moveClock } from '../../support/harness/client';
import { jointly } from '../../support/harness/command-line';
import { freePort } from '../../support/harness/free-port';
import { freshDirectory, SpawnedServer } from '../../support/harness/spawned-server';
import { found, opening, type Village } from '../../support/scenes/village';
import { enterMembers, inviteAll, phoneOf } from './crowd';
import { isReachedBy, Receivers } from './receivers';

let receivers: Receivers;
beforeEach(async () => void (receivers = await Receivers.start()));
afterEach(() => receivers.stop());

test('No message is sent twice after a restart, a lost processes.db or a restore, or after an erasure', async () => {
  const settings = { ...receivers.settings, JOINTLY_PORT: String(await freePort()) };
  let server = await SpawnedServer.here(undefined, settings);
  const village = await found(server, 'village', 2);
  const { coordinator } = village.by;
  const [recipient, probe] = village.members.map(({ personId }, n) => ({ personId, phone: phoneOf(n) }));
  for (const { personId, phone } of [recipient!, probe!]) await isReachedBy(village, personId, { phone });
  const backup = join(server.directory, 'backup');

  const invite = async (title: string, members: Village['members'], terms: object = {}): Promise<void> => {
    const purchase = { ...opening(village, terms), title };
    const { purchaseId } = await coordinator.does('openBulkPurchase', purchase, 'purchaseId');
    const enterpriseIds = members.map(({ enterpriseId }) => enterpriseId);
    await coordinator.does('inviteEnterprises', { purchaseId, enterpriseIds });
  };
  /** Something new for the other member, who is looked at last, shows that messages were sent. */
  const onlyTheOtherIsTold = async (
    day: number,
    invited: Village['members'] = village.members.slice(1),
  ): Promise<void> => {
    const morning = Date.UTC(2026, 0, day, 5);
    await moveClock(server, new Date(morning).toISOString());
    await invite(`Day ${day}`, invited, { demandClosesAt: new Date(morning + 20 * 3_600_000).toISOString() });
    await receivers.told(probe!.phone, `Day ${day}`);
    expect(receivers.posts.filter(({ to }) => to === recipient!.phone)).toHaveLength(1);
  };
  const startAgain = async (between: () => unknown): Promise<void> => {
    await server.stop();
    await between();
    server = await SpawnedServer.here(server.directory, settings);
  };

  await invite('Seed', village.members);
  expect((await jointly(server.directory, ['store', 'backup', backup])).code).toBe(0);
  await moveClock(server, '2026-01-06T05:00:00.000Z');
  await receivers.told(recipient!.phone, 'Seed');
  await startAgain(() => undefined);
  await onlyTheOtherIsTold(7);

  await startAgain(() => {
    for (const file of readdirSync(server.directory).filter((name) => name.startsWith('processes.db')))
      rmSync(join(server.directory, file));
  });
  await onlyTheOtherIsTold(8);

  await startAgain(async () => {
    expect((await jointly(server.directory, ['store', 'restore', backup, '--replace'])).code).toBe(0);
    expect((await jointly(server.directory, ['projections', 'rebuild'])).code).toBe(0);
  });
  // What waited before the restore is noted first.
  const log = openDatabase(join(server.directory, 'log/log.db'), { readonly: true });
  const begun = log.prepare("SELECT count(*) FROM events WHERE stream LIKE 'messages-%.main'").pluck();
  await receivers.until(() => begun.get() === 2, 'new beginning of messages');
  log.close();
  coordinator.token = null;
  await onlyTheOtherIsTold(9);

  await coordinator.does('eraseEntry', { id: recipient!.personId, reason: 'CONSENT_WITHDRAWN' });
  await onlyTheOtherIsTold(10, village.members);
  await server.discard();
});

test('Of two servers on one log, only one sends each message', async () => {
  const people = 20;
  const standIn = await startStandIn();
  const settings = { ...receivers.settings, JOINTLY_EVENT_STORE_URL: standIn.url };
  const first = await SpawnedServer.here(undefined, settings);
  const village = await found(first, 'village', 0, ['coordinator', 'treasurer']);
  await enterMembers(village, people);
  const directory = freshDirectory();
  cpSync(join(first.directory, 'keys'), join(directory, 'keys'), { recursive: true });
  const second = await SpawnedServer.here(directory, settings);
  const { enterpriseIds } = await inviteAll(village);
  await receivers.have(people);
  // A message that is not recorded as delivered yet is sent again later.
  const isDelivered = ({ obstacle }: { obstacle: string | null }) => obstacle !== 'NOT_DELIVERED';
  await eventually(
    () => village.by.coordinator.ask('{ messages { obstacle } }'),
    ({ messages }) => messages.every(isDelivered),
  );
  for (const server of [first, second]) await moveClock(server, '2026-01-05T10:00:00.000Z');
  // Once a member is told about another purchase, the others would have been told again too.
  const another = { ...opening(village, { demandClosesAt: '2026-01-06T00:00:00Z' }), title: 'Sacks' };
  const { purchaseId } = await village.by.coordinator.does('openBulkPurchase', another, 'purchaseId');
  await village.by.coordinator.does('inviteEnterprises', { purchaseId, enterpriseIds: enterpriseIds.slice(-1) });
  const isAboutSacks = ({ text }: { text: string }): boolean => text.includes('Sacks');
  await receivers.until(() => receivers.posts.some(isAboutSacks), 'message about sacks');
  const invitations = receivers.posts.filter((post) => !isAboutSacks(post));
  const postsByPhone = Object.values(groupBy(invitations, ({ to }) => to));
  expect(postsByPhone.filter((posts) => posts.length > 1)).toEqual([]);
  expect(invitations.map(({ to }) => to).sort()).toEqual(Array.from({ length: people }, (_, n) => phoneOf(n)));
  await first.discard();
  await second.discard();
  standIn.stop();
});
