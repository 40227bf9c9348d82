import { randomBytes } from 'node:crypto';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { startStandIn } from '../../storage/eventstoredb/stand-in/stand-in';
import { Client } from '../../support/harness/client';
import { jointly } from '../../support/harness/command-line';
import { freshDirectory, SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { found, type Village } from '../../support/scenes/village';
import { approvedKey, book, feedFields, Follower, resume, totalsOfApi } from './follower';
import { Listener } from './listener';

/** The same officers at another server. Their consistency tokens stay with the first one. */
async function at(server: SpawnedServer, village: Village): Promise<Village> {
  const [coordinator, treasurer] = await Promise.all(
    ['coordinator', 'treasurer'].map((who) => Client.of(server, `${who}@village`, 'village')),
  );
  return { ...village, by: { ...village.by, coordinator: coordinator!, treasurer: treasurer! } };
}

const sequences = ({ events }: Follower): number[] => events.map(({ sequence }) => sequence);

/** The follower has what a new one gets, and the totals of the API. */
async function expectWhole(follower: Follower, server: SpawnedServer, village: Village): Promise<void> {
  const totals = await totalsOfApi(village);
  await follower.catchUp(server);
  expect(Object.keys(totals).length).toBeGreaterThan(1);
  expect(follower.totals).toEqual(totals);
  expect(follower.events).toEqual((await new Follower(follower.token).catchUp(server)).events);
}

describe('With the embedded log', () => {
  const backups = freshDirectory();
  let server: SpawnedServer;
  afterAll(async () => {
    await server.discard();
    rmSync(backups, { recursive: true });
  });

  it('a program that follows the event feed through a restart and a restore ends with the same totals as the API', async () => {
    server = await SpawnedServer.here();
    const { directory } = server;
    let village = await found(server, 'village', 0, ['coordinator', 'treasurer']);
    const key = await approvedKey(village, ['MONEY']);
    const revoked = await approvedKey(village, ['MONEY']);
    const follower = new Follower(key.secret);
    for (const amount of [1_000, -150.25]) await book(village, amount);
    expect(await follower.readPage(server.url)).toBe(true);

    await server.stop();
    server = await SpawnedServer.here(directory);
    village = await at(server, village);
    await book(village, 20.1);
    await expectWhole(follower, server, village);
    const early = Object.assign(new Follower(key.secret), { cursor: follower.cursor, events: [...follower.events] });

    expect((await jointly(directory, ['store', 'backup', join(backups, 'monday')])).code).toBe(0);
    await village.by.coordinator.does('revokeProgramKey', { programKeyId: revoked.programKeyId });
    await book(village, 777);
    await expectWhole(follower, server, village);

    await server.stop();
    expect((await jointly(directory, ['store', 'restore', join(backups, 'monday'), '--replace'])).code).toBe(0);
    expect((await jointly(directory, ['projections', 'rebuild'])).code).toBe(0);
    server = await SpawnedServer.here(directory);
    village = await at(server, village);
    await expect(follower.catchUp(server)).rejects.toThrow(/suspended/);
    await resume(village, key.programKeyId);
    await expect(new Follower(revoked.secret).catchUp(server)).rejects.toThrow(/suspended/);
    // The log grows past the follower's cursor again.
    for (const amount of [5, -3]) await book(village, amount);

    await expectWhole(follower, server, village);
    const notice = follower.events.find(({ type }) => type === 'LogRestored');
    expect(follower.survived).toEqual([notice.sequence - 1]);
    expect(follower.totals['revenue:donations']).toBe(-1_025_10);
    // A reader that had none of the lost events simply goes on.
    await expectWhole(early, server, village);
    expect(early.survived).toEqual([]);
  });
});

test('With two servers on EventStoreDB, a program that follows the feed gets each event once, and learns of a restore', async () => {
  const standIn = await startStandIn();
  const settings: Record<string, string> = {
    JOINTLY_EVENT_STORE_URL: standIn.url,
    JOINTLY_MASTER_KEY: randomBytes(32).toString('base64'),
  };
  const first = await SpawnedServer.here(undefined, settings);
  let village = await found(first, 'village', 0, ['coordinator', 'treasurer']);
  let servers = [first, await SpawnedServer.here(undefined, settings)];
  const key = await approvedKey(village, ['MONEY']);
  const follower = new Follower(key.secret);
  afterTest(async () => {
    for (const server of servers) await server.discard();
    standIn.stop();
  });

  await step('a program that reads each page from another server gets each event once', async () => {
    for (const amount of [1_000, -150.25, 20.1]) {
      await book(village, amount);
      await follower.catchUp(...servers);
    }
    await expectWhole(follower, servers[0]!, village);
    expect(sequences(follower)).toEqual([...new Set(sequences(follower))].sort((a, b) => a - b));
    expect(standIn.log.records.filter(({ type }) => type === 'FeedRead')).toHaveLength(1);
  });

  await step('subscribers of one server hear what is written on the other', async () => {
    const program = new Listener(servers[1]!.url, key.secret);
    const person = new Listener(servers[1]!.url, await servers[0]!.token('coordinator@village'));
    const query = `subscription ($after: String) { eventFeed(after: $after) { ${feedFields} } }`;
    const feed = program.subscribe(query, { after: follower.cursor });
    const tasks = person.subscribe('subscription { myTasksChanged { command } }');
    const before = await tasks.message();
    await book(village, 8);
    await feed.message(({ nodes }) => nodes.at(-1)?.type === 'ItemPosted');
    for (const page of feed.messages) follower.take(page);
    expect(follower.totals).toEqual(await totalsOfApi(village));
    await village.by.treasurer.does('createProgramKey', {
      name: 'X',
      scopes: ['MONEY'],
      endsAt: '2026-02-01T00:00:00Z',
    });
    await tasks.message((currentTasks) => currentTasks.length > before.length);
    await Promise.all([program.close(), person.close()]);
  });

  await step('a program learns what survived a restore of the database', async () => {
    const backup = standIn.log.records.length;
    const last = follower.cursor;
    await book(village, 777);
    await expectWhole(follower, servers[0]!, village);
    expect(follower.cursor).not.toBe(last);
    for (const server of servers) await server.stop();
    standIn.log.restoreTo(backup);
    const { directory } = servers[0]!;
    for (const command of ['store restored', 'projections rebuild'])
      expect(await jointly(directory, command.split(' '), { ...settings, JOINTLY_CLOCK: 'controlled' })).toMatchObject({
        code: 0,
      });
    rmSync(servers[1]!.directory, { recursive: true });
    servers = [await SpawnedServer.here(directory, settings)];
    village = await at(servers[0]!, village);
    await expect(follower.catchUp(...servers)).rejects.toThrow(/suspended/);
    await resume(village, key.programKeyId);
    await book(village, 5);
    await expectWhole(follower, servers[0]!, village);
    expect(follower.survived).toEqual([follower.events.find(({ type }) => type === 'LogRestored').sequence - 1]);
  });
});
