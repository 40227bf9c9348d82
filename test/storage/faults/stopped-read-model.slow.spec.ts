import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { readModels } from '@jointly/read-models';
import { Client, eventually } from '../../support/harness/client';
import { signedIn } from '../../support/harness/sign-in';
import { freshDirectory, SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { birr, found, opening as purchase } from '../../support/scenes/village';
import { backupKeys } from '../backup/scene';
import { loggingTo, runShipped, waitForLog } from './operator';

const names = readModels.map(({ name }) => name);
const associationWithout = (name: string): string => `no_${name.toLowerCase().replaceAll(/\W/g, '')}`;
const purchases = '{ bulkPurchases(first: 5) { nodes { title } } }';

test('A read model that throws at an event is reported, stops for that association alone, and is restored', async () => {
  const root = freshDirectory();
  const dataDir = join(root, 'data');
  const logFile = join(root, 'server.log');
  const broken = { NODE_OPTIONS: `--require "${join(__dirname, 'broken-folds.cjs')}"` };
  const { making, opening } = await backupKeys();
  const run = (command: string) => runShipped(command, { ...broken, ...making, ...opening, JOINTLY_DATA_DIR: dataDir });
  let server = await SpawnedServer.start(dataDir, broken, loggingTo(logFile));
  afterTest(async () => {
    await server.stop();
    rmSync(root, { recursive: true });
  });
  const coordinatorOf = (association: string) => Client.of(server, `coordinator@${association}`, association);
  const purchasesOf = async (association: string) => (await (await coordinatorOf(association)).send(purchases)).body;
  const waitUntilFolded = () =>
    eventually(
      async () => (await fetch(`${server.url}/health/ready`)).json() as Promise<{ projections: { lag: number }[] }>,
      ({ projections }) => projections.every(({ lag }) => lag === 0),
      60_000,
    );
  const onePurchase = { data: { bulkPurchases: { nodes: [{ title: 'Oilseed for spring' }] } } };

  async function expectAllNamed(command: string, code: number): Promise<void> {
    const ran = await run(command);
    for (const name of names) expect(ran.text).toMatch(new RegExp(`${name}[^.]*TypeError: Planted`));
    expect(ran.code).toBe(code);
  }

  async function expectImpaired(): Promise<void> {
    for (const name of names) await waitForLog(logFile, new RegExp(`"${associationWithout(name)}".*has stopped`));
    await waitUntilFolded();
    expect((await purchasesOf('no_actionboard')).errors).toMatchObject([
      { extensions: { code: 'PROJECTION_FAULTED' } },
    ]);
    expect(await purchasesOf('village')).toMatchObject(onePurchase);
  }

  await step('the log and the API say so, and another association goes on', async () => {
    for (const association of [...names.map(associationWithout), 'village']) {
      const village = await found(server, association, 0, ['coordinator', 'treasurer']);
      if (/actionboard|village/.test(association))
        await village.by.coordinator.does('openBulkPurchase', purchase(village));
    }
    await expectImpaired();
    expect(await waitForLog(logFile, /SupplierRegistered/)).not.toMatch(/Seed Union|Almaz/);
  });

  await step('only the pages and downloads that need it say so', async () => {
    const openOther = await signedIn(server, await coordinatorOf('village'));
    for (const [association, path] of [
      ['no_actionboard', 'purchases'],
      ['no_accounts', 'money'],
      ['no_accounts', 'money/cashbook?download=csv'],
      ['no_facts', 'results'],
    ] as const) {
      const open = await signedIn(server, await coordinatorOf(association));
      const page = await open(`/${association}/${path}`);
      expect([page.status, await page.text()]).toEqual([503, expect.stringContaining('would be incomplete')]);
      expect((await open(`/${association}/campaigns`)).status).toBe(200);
      expect((await openOther(`/village/${path}`)).status).toBe(200);
    }
  });

  await step('no dues are charged by an incomplete list of members', async () => {
    const treasurer = await Client.of(server, 'treasurer@no_directory', 'no_directory');
    const dues = {
      title: 'Dues',
      dueAt: '2026-12-01T00:00:00Z',
      periodEndsAt: '2026-12-01T00:00:00Z',
      periodStartsAt: '2026-01-01T00:00:00Z',
      rates: [{ amount: birr(200) }],
    };
    await expect(treasurer.does('proposeDues', dues)).rejects.toThrow('PROJECTION_FAULTED');
  });

  await step('a person of another association learns nothing by asking', async () => {
    const { body } = await (await coordinatorOf('village')).send(purchases, {}, { association: 'no_directory' });
    expect(body.errors).toMatchObject([{ extensions: { code: 'ASSOCIATION_UNKNOWN' } }]);
  });

  await step('doctor says so, whether the server runs or not', async () => {
    await expectAllNamed('doctor', 1);
    await server.stop();
    await expectAllNamed('doctor', 1);
  });

  await step('a later backup is restored, and the restore says what is impaired', async () => {
    expect(await run(`backup create ${root}/backups`)).toMatchObject({ code: 0 });
    await expectAllNamed(`backup restore ${root}/backups --replace`, 0);
    await expectAllNamed('projections rebuild', 1);
    await expectAllNamed('doctor', 1);
    server = await SpawnedServer.start(dataDir, broken, loggingTo(logFile));
    await expectImpaired();
  });

  await step('a corrected version shows all that was entered meanwhile', async () => {
    await server.stop();
    server = await SpawnedServer.here(dataDir);
    expect(await purchasesOf('no_actionboard')).toMatchObject(onePurchase);
    expect((await run('doctor')).text).toMatch(/^ok +Read models/m);
  });
});
