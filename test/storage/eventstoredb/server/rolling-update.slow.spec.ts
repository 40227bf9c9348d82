import { randomBytes } from 'node:crypto';
import { resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { SpawnedServer } from '../../../support/harness/spawned-server';
import { found, plan } from '../../../support/scenes/village';
import { startStandIn, type StandIn } from '../stand-in/stand-in';

const older = ['sh', '-c', `exec "$0" ${resolve(__dirname, 'older-version.cjs')}`];

describe('during a rolling update', () => {
  const masterKey = randomBytes(32).toString('base64');
  let standIn: StandIn;
  const servers: SpawnedServer[] = [];
  beforeAll(async () => void (standIn = await startStandIn()));
  afterAll(async () => {
    for (const server of servers) await server.discard();
    standIn.stop();
  });

  async function start(version: readonly string[] = []): Promise<SpawnedServer> {
    const log = { JOINTLY_EVENT_STORE_URL: standIn.url, JOINTLY_MASTER_KEY: masterKey, JOINTLY_CLOCK: 'wall' };
    const server = await SpawnedServer.start(undefined, log, version);
    servers.push(server);
    return server;
  }

  it('a command that writes a new event type is refused until the last older server has stopped or been killed', async () => {
    const before = await start(older);
    const { by, clusterId } = await found(before, 'village', 0);
    const after = await start();
    const there = by.agent.on(after);
    const adopts = () => there.does('adoptClusterPlan', { clusterId, ...plan });
    await expect(adopts()).rejects.toThrow(/older version that can’t read this yet.* Try again when all servers/);
    // Everything else continues on both.
    for (const server of [before, after]) {
      const { supplierId } = await by.coordinator.on(server).does('registerSupplier', { name: 'Union' }, 'supplierId');
      expect(supplierId).toBeDefined();
    }
    await before.stop('SIGKILL');
    const isAdopted = () =>
      adopts().then(
        () => true,
        () => false,
      );
    while (!(await isAdopted())) await sleep(1_000);
  });
});
