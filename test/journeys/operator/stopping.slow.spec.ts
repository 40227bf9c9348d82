import { once } from 'node:events';
import { readFileSync, rmSync } from 'node:fs';
import { text } from 'node:stream/consumers';
import { itWith } from '../../storage/faults/real-faults';
import { startStandIn, type StandIn } from '../../storage/eventstoredb/stand-in/stand-in';
import { Client } from '../../support/harness/client';
import { freshDirectory, SpawnedServer, spawnServer } from '../../support/harness/spawned-server';

describe('A server that is told to stop', () => {
  let standIn: StandIn;
  let server: SpawnedServer;

  beforeAll(async () => {
    standIn = await startStandIn();
    server = await SpawnedServer.start(undefined, { JOINTLY_EVENT_STORE_URL: standIn.url });
  });
  afterAll(async () => {
    await server.discard();
    standIn.stop();
  });

  it('answers a mutation that is under way before it exits', async () => {
    const operator = await Client.of(server, 'operator', 'reop');
    const before = standIn.calls.append;
    standIn.faults.delay = 200;
    const founded = operator.say('createAssociation', {
      associationId: 'reop',
      name: 'Right Edible Oil Producers plc',
      currency: 'ETB',
      timeZone: 'Africa/Addis_Ababa',
      coordinator: { name: 'Almaz Tekle', login: { subject: 'almaz' } },
      officers: [{ role: 'TREASURER', person: { name: 'Chaltu Bedada' } }],
    });
    while (standIn.calls.append === before) await new Promise((resolve) => setTimeout(resolve, 10));
    const ended = server.stop();
    expect((await founded).userErrors).toEqual([]);
    expect(await ended).toBe(0);
  });
});

it('A server ends when the `jointly start` that runs it is killed', async () => {
  const directory = freshDirectory();
  const start = ['sh', '-c', 'exec dist/apps/cli/src/main.js start'];
  const command = spawnServer({ JOINTLY_DATA_DIR: directory }, 'inherit', start);
  const killed: boolean[] = [];
  // The output ends when the last process that writes to it has ended.
  for await (const line of command.stdout)
    if (String(line).includes('"listening"')) killed.push(command.kill('SIGKILL'));
  expect(killed).toEqual([true]);
  rmSync(directory, { recursive: true });
});

describe('A server that is the first process of a container', () => {
  itWith(['a namespace of processes'], 'can be stopped while it starts', async () => {
    const directory = freshDirectory();
    const container = spawnServer({ JOINTLY_DATA_DIR: directory }, 'inherit', ['unshare', '--pid', '--fork']);
    const printed = text(container.stdout);
    const ended = once(container, 'exit');
    const children = `/proc/${container.pid}/task/${container.pid}/children`;
    while (container.exitCode === null) {
      const server = Number(readFileSync(children, 'utf8'));
      if (server > 0) process.kill(server, 'SIGTERM');
      await new Promise((wait) => setTimeout(wait, 50));
    }
    await ended;
    rmSync(directory, { recursive: true });
    // The start may warn of old time zone data, which depends on the Node.js that is installed.
    const errors = (await printed).replace(/^.*time zone data.*\n/m, '');
    expect([container.exitCode, errors]).toEqual([0, '']);
  });
});
