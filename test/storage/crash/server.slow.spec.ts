import { randomBytes } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { startStandIn } from '../eventstoredb/stand-in/stand-in';
import { Client, eventually } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { found } from '../../support/scenes/village';
import { isLongRun, longRounds } from '../../support/harness/long-run';

const rounds = isLongRun ? longRounds : 1;
const writers = 8;

/** A mutation that was sent, and the id in its answer where one came back. */
interface Sent {
  readonly key: string;
  acknowledged?: string;
}

/** Sends one mutation after another until the server no longer answers. */
async function writeUntilKilled(coordinator: Client, writer: string, sent: Sent[]): Promise<void> {
  for (let n = 0; ; n++) {
    const mutation: Sent = { key: `${writer}-${n}` };
    sent.push(mutation);
    try {
      const input = { name: `Supplier ${mutation.key}`, idempotencyKey: mutation.key };
      mutation.acknowledged = (await coordinator.does('registerSupplier', input, 'supplierId')).supplierId as string;
    } catch {
      return;
    }
  }
}

async function suppliersOf(coordinator: Client): Promise<string[]> {
  const ids: string[] = [];
  for (let after: string | null = null; ;) {
    const { suppliers } = await coordinator.ask(
      `query ($after: String) {
        suppliers(first: 100, after: $after) {
          nodes { id } pageInfo { hasNextPage endCursor }
        }
      }`,
      { after },
    );
    ids.push(...suppliers.nodes.map(({ id }: { id: string }) => id));
    if (!suppliers.pageInfo.hasNextPage) return ids;
    after = suppliers.pageInfo.endCursor;
  }
}

test(`after ${rounds} kills (kill -9), every acknowledged mutation is stored exactly once`, async () => {
  let server = await SpawnedServer.start();
  const { directory } = server;
  await found(server, 'village', 1);
  const sent: Sent[] = [];
  for (let round = 0; round < rounds; round++) {
    const coordinator = await Client.of(server, 'coordinator@village', 'village');
    const names = Array.from({ length: writers }, (_, writer) => `r${round}w${writer}`);
    const writing = Promise.all(names.map((name) => writeUntilKilled(coordinator, name, sent)));
    const before = sent.filter(({ acknowledged }) => acknowledged).length;
    await eventually(
      async () => sent.filter(({ acknowledged }) => acknowledged).length,
      (now) => now >= before + 2 * writers,
    );
    await server.stop('SIGKILL');
    await writing;
    server = await SpawnedServer.start(directory);
  }
  const coordinator = await Client.of(server, 'coordinator@village', 'village');
  // What was in flight is sent again with its key: done once, whether or not it had been done.
  for (const mutation of sent.filter(({ acknowledged }) => acknowledged === undefined)) {
    const input = { name: `Supplier ${mutation.key}`, idempotencyKey: mutation.key };
    mutation.acknowledged = (await coordinator.does('registerSupplier', input, 'supplierId')).supplierId as string;
  }
  const there = await suppliersOf(coordinator);
  expect(sent.length).toBeGreaterThan(rounds * writers);
  expect(there.length).toBe(new Set(there).size);
  expect(new Set(there)).toEqual(new Set([there[0], ...sent.map(({ acknowledged }) => acknowledged)]));
  await server.discard();
});

test('No mutation is lost or stored twice when two servers on one log are killed in turn while 32 clients write', async () => {
  const standIn = await startStandIn();
  const settings = {
    JOINTLY_EVENT_STORE_URL: standIn.url,
    JOINTLY_MASTER_KEY: randomBytes(32).toString('base64'),
    JOINTLY_CLOCK: 'wall',
  };
  const servers = [await SpawnedServer.start(undefined, settings), await SpawnedServer.start(undefined, settings)];
  const { by } = await found(servers[0]!, 'village', 0, ['coordinator', 'treasurer']);
  const acknowledged: string[] = [];
  let isOver = false;

  /** Sends what a server did not answer to the other one, with the same key. */
  async function write(writer: number): Promise<void> {
    for (let n = 0; !isOver; n++) {
      const input = { name: `Supplier ${writer} ${n}`, idempotencyKey: `w${writer}-${n}` };
      for (let turn = writer; ; turn++) {
        const answer = await by.coordinator
          .on(servers[turn % 2]!)
          .does('registerSupplier', input, 'supplierId')
          .catch(() => undefined);
        if (answer) {
          acknowledged.push(answer['supplierId'] as string);
          // Leaves processor time for the successor of a killed server, which starts meanwhile.
          await sleep(1_000);
          break;
        }
        await sleep(100);
      }
    }
  }

  const writing = Promise.all(Array.from({ length: 32 }, (_, writer) => write(writer)));
  for (const [index, server] of servers.entries()) {
    const before = acknowledged.length;
    await eventually(
      () => Promise.resolve(acknowledged.length),
      (now) => now >= before + 64,
    );
    await server.stop('SIGKILL');
    // Its successor has nothing but the settings.
    servers[index] = await SpawnedServer.start(undefined, settings);
  }
  isOver = true;
  await writing;
  expect(new Set(acknowledged).size).toBe(acknowledged.length);
  for (const server of servers) {
    const there = await eventually(
      () => suppliersOf(by.coordinator.on(server)),
      (ids) => ids.length >= acknowledged.length + 1,
    );
    expect(new Set(there).size).toBe(there.length);
    expect(there).toEqual(expect.arrayContaining(acknowledged));
    expect(there).toHaveLength(acknowledged.length + 1);
    await server.discard();
  }
  standIn.stop();
});
