import { randomBytes } from 'node:crypto';
import { rmSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { startStandIn } from '../stand-in/stand-in';
import { eventually, type Client } from '../../../support/harness/client';
import { freshDirectory, SpawnedServer, startFails } from '../../../support/harness/spawned-server';
import { afterTest, step } from '../../../support/harness/story';
import { found, plan } from '../../../support/scenes/village';

const nameOf = async (client: Client, id: string): Promise<string | null> =>
  (await client.ask('query ($id: ID!) { person(id: $id) { name } }', { id })).person?.name;

test('Several servers on one EventStoreDB log see each other’s writes, revocations and erasures', async () => {
  const servers: SpawnedServer[] = [];
  const standIn = await startStandIn();
  const settings: Record<string, string> = {
    JOINTLY_EVENT_STORE_URL: standIn.url,
    JOINTLY_MASTER_KEY: randomBytes(32).toString('base64'),
    JOINTLY_CLOCK: 'wall',
  };
  const village = await found(await start(), 'village', 1);
  afterTest(async () => {
    for (const server of servers) await server.discard();
    standIn.stop();
  });

  async function start(directory?: string): Promise<SpawnedServer> {
    const server = await SpawnedServer.here(directory, settings);
    servers.push(server);
    return server;
  }

  await step('need no more than the address of the log and the master key', async () => {
    const second = await start();
    // A token of the first server, on the second one.
    const coordinator = village.by.coordinator.on(second);
    const { personId } = village.members[0]!;
    expect(await nameOf(coordinator, personId)).toBe('Delegate of Presser 0');
    const person = { name: 'Hawi', login: { subject: 'hawi' } };
    const added = await coordinator.does('registerPerson', { person }, 'personId');
    expect(await nameOf(village.by.coordinator, added['personId'])).toBe('Hawi');
  });

  await step('show what was just written on the other one, and refuse what was just forbidden there', async () => {
    const { coordinator, agent } = village.by;
    const person = { name: 'Chaltu', login: { subject: 'chaltu' } };
    const { personId } = await coordinator.does('registerPerson', { person }, 'personId');
    expect(await nameOf(coordinator.on(servers[1]!), personId)).toBe('Chaltu');
    const there = agent.on(servers[1]!);
    const adopted = () => there.isRefused('adoptClusterPlan', { clusterId: village.clusterId, ...plan });
    expect(await adopted()).toBeUndefined();
    const { me } = await agent.ask('{ me { person { id } } }');
    await coordinator.doesApproved('revokeRole', { personId: me.person.id, role: 'CDA' });
    expect(await adopted()).toBe('NOT_PERMITTED');
  });

  await step('do not start without the master key', async () => {
    const JOINTLY_DATA_DIR = freshDirectory();
    const printed = await startFails({ JOINTLY_EVENT_STORE_URL: standIn.url, JOINTLY_CLOCK: 'wall', JOINTLY_DATA_DIR });
    expect(printed).toMatch(/^This server has no master key\. Set JOINTLY_MASTER_KEY to /);
    rmSync(JOINTLY_DATA_DIR, { recursive: true });
  });

  await step('take no commands while their clock differs from that of the log’s server', async () => {
    const { coordinator } = village.by;
    const clockError = async (): Promise<string | undefined> => {
      const answer = await fetch(`${servers[0]!.url}/health/ready`);
      return ((await answer.json()) as { clock: { error?: string } }).clock.error;
    };
    const clockIsWrong = async (wrong: boolean): Promise<void> => {
      while (((await clockError()) !== undefined) !== wrong) await sleep(200);
    };
    const register = () => coordinator.does('registerPerson', { person: { name: 'Late' } });
    standIn.faults.clockAhead = 60_000;
    await clockIsWrong(true);
    const error = await clockError();
    const refusal = await register().catch(({ message }: Error) => message);
    const name = await nameOf(coordinator, village.members[0]!.personId);
    standIn.faults.clockAhead = 0;
    await clockIsWrong(false);
    expect(error).toMatch(/ s or more behind the clock of the EventStoreDB server. Let a time server set both/);
    expect(refusal).toContain('This server’s clock may be wrong. Nothing was recorded.');
    expect(name).toBe('Delegate of Presser 0');
    await register();
  });

  await step('all refuse the key of a person who was erased on one of them', async () => {
    const first = village.by.coordinator;
    const second = village.by.coordinator.on(servers[1]!);
    const { personId } = await first.does('registerPerson', { person: { name: 'Gone' } }, 'personId');
    expect(await nameOf(second, personId)).toBe('Gone');
    await first.does('eraseEntry', { id: personId, reason: 'CONSENT_WITHDRAWN' });
    expect(
      await eventually(
        () => nameOf(second, personId),
        (name) => name === null,
      ),
    ).toBeNull();
  });

  await step('take over the keys that an earlier version kept in the directory of its only server', async () => {
    for (const server of servers) await server.stop();
    standIn.log.forget('log-keys');
    await start(servers[0]!.directory);
    expect(standIn.log.streams.has('log-keys')).toBe(true);
    const { personId } = village.members[0]!;
    expect(await nameOf(village.by.coordinator.on(servers.at(-1)!), personId)).toBe('Delegate of Presser 0');
  });
});
