import { existsSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { startStandIn } from '../eventstoredb/stand-in/stand-in';
import { Client } from '../../support/harness/client';
import { freshDirectory, SpawnedServer, startFails } from '../../support/harness/spawned-server';
import { found } from '../../support/scenes/village';
import { highest, whenHealthIs } from './health';
import { itWith, networkDisk, oneIoError, SmallDisk } from './real-faults';

const cluster = (name: string) => ({ name, sector: 'Oil', territory: 'Jimma', stage: 'UNDERPERFORMING' });

describe('A server whose disk fails', () => {
  itWith(['strace'], 'does not start with its log on a network disk, but with a copy of a log there', async () => {
    const directory = freshDirectory();
    const settings = { JOINTLY_DATA_DIR: directory };
    expect(await startFails(settings, networkDisk(directory))).toMatch(
      /^The log .* is on a network disk \(NFS\), .* set JOINTLY_DATA_DIR to the copy\.\n$/,
    );
    expect(existsSync(join(directory, 'log'))).toBe(false);
    const database = await startStandIn();
    const copying = { JOINTLY_EVENT_STORE_URL: database.url };
    await (await SpawnedServer.start(directory, copying, networkDisk(directory))).stop();
    database.stop();
    rmSync(directory, { recursive: true });
  });

  itWith(['strace'], 'hides a single I/O error of the log from its clients', async () => {
    const directory = freshDirectory();
    const report = join(directory, 'strace');
    const server = await SpawnedServer.start(directory, {}, oneIoError(join(directory, 'log', 'log.db-wal'), report));
    await found(server, 'village', 0);
    expect(readFileSync(report, 'utf8')).toContain('(INJECTED)');
    await server.discard();
  });

  itWith(['a mounted tmpfs'], 'reports the failure while it lasts, loses nothing, and recovers by itself', async () => {
    const directory = freshDirectory();
    const [logDisk, keysDisk, disk] = (['log', 'keys', 'disk'] as const).map(
      (name) => new SmallDisk(join(directory, name), name === 'log' ? 32 : 8),
    ) as [SmallDisk, SmallDisk, SmallDisk];
    let server: SpawnedServer | undefined;
    try {
      symlinkSync(join(disk.path, 'processes.db'), join(directory, 'processes.db'));
      server = await SpawnedServer.start(directory);
      const { coordinator } = (await found(server, 'village', 0)).by;
      await outlivesFullLog(server, coordinator, logDisk);
      await outlivesFullKeys(server, coordinator, keysDisk);
      await outlivesFullProcesses(server, coordinator, disk);
      await server.stop();
      logDisk.makeReadOnly();
      server = await SpawnedServer.start(directory);
      expect(await whenHealthIs('not ready', server)).toMatchObject({
        log: { state: 'retrying', error: expect.stringMatching(/attempt to write a readonly database/) as string },
      });
      logDisk.makeWritable();
      await whenHealthIs('ready', server);
      const again = await Client.of(server, 'coordinator@village', 'village');
      await again.does('createCluster', cluster('Dyers'));
    } finally {
      await server?.stop('SIGKILL');
      for (const mounted of [logDisk, keysDisk, disk]) mounted.remove();
      rmSync(directory, { recursive: true });
    }
  });
});

/** What is under way is answered once it is known, and is there once. */
async function outlivesFullLog(server: SpawnedServer, coordinator: Client, disk: SmallDisk): Promise<void> {
  disk.fill();
  const underWay = coordinator.does('createCluster', cluster('Millers'));
  expect(await whenHealthIs('not ready', server)).toMatchObject({
    log: {
      state: 'retrying',
      error: expect.stringMatching(/can't be written to: .*(disk is full|no space left)/) as string,
    },
  });
  expect((await fetch(`${server.url}/health/ready`)).status).toBe(503);
  disk.free();
  await underWay;
  await whenHealthIs('ready', server);
  const { nodes } = (await coordinator.ask('{ clusters(first: 10) { nodes { name } } }')).clusters;
  expect(nodes.filter(({ name }: { name: string }) => name === 'Millers')).toHaveLength(1);
}

/** Nobody new can be registered, everything else can be recorded, and health names the keys. */
async function outlivesFullKeys(server: SpawnedServer, coordinator: Client, disk: SmallDisk): Promise<void> {
  disk.fill();
  const input = { name: 'Union', idempotencyKey: 'once' };
  const document = 'mutation ($input: RegisterSupplierInput!) { registerSupplier(input: $input) { supplierId } }';
  const { status, body } = await coordinator.send(document, { input });
  expect([status, body.errors[0].extensions.code]).toEqual([503, 'UNAVAILABLE']);
  await coordinator.does('createCluster', cluster('Spinners'));
  expect(await whenHealthIs('impaired', server)).toMatchObject({
    keys: { state: 'retrying', error: expect.stringMatching(/^Nothing can be written to keys\/: .*full/) as string },
  });
  disk.free();
  await whenHealthIs('ready', server);
  await coordinator.does('registerSupplier', input);
}

async function outlivesFullProcesses(server: SpawnedServer, coordinator: Client, disk: SmallDisk): Promise<void> {
  disk.fill();
  await coordinator.does('createCluster', cluster('Weavers'));
  const { processes } = await whenHealthIs('impaired', server);
  const full = { state: 'retrying', error: 'database or disk is full' };
  expect(processes.find(({ error }) => error)).toMatchObject(full);
  expect(await highest('jointly_part_impaired', server)).toBe(1);
  disk.free();
  await whenHealthIs('ready', server);
  expect(await highest('jointly_part_impaired', server)).toBe(0);
}
