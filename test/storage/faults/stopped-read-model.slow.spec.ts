import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { readModels } from '@jointly/read-models';
import { fieldsIn, parse } from '../../console/driver/dom';
import { readField } from '../../console/frame/guard-faults';
import { Client, eventually } from '../../support/harness/client';
import { withCode, type Browsing } from '../../support/harness/sign-in';
import { freshDirectory, SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { birr, found, opening as purchase } from '../../support/scenes/village';
import { backupKeys } from '../backup/scene';
import { loggingTo, runShipped, waitForLog } from './operator';

const names = readModels.map(({ name }) => name);
const associationWithout = (name: string): string => `no_${name.toLowerCase().replaceAll(/\W/g, '')}`;
const sideMatters = ['no_history', 'no_facts', 'no_findings'];
const purchases = '{ bulkPurchases(first: 5) { nodes { title } } }';
const notice = 'can’t show some entries';
const refused = { errors: [{ extensions: { code: 'PROJECTION_FAULTED' } }] };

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

  async function signIn(association: string, person = 'coordinator'): Promise<Browsing> {
    const client = await Client.of(server, `${person}@${association}`, association);
    await client.does('giveOwnSignInCode', {});
    const { body } = await client.send('{ signInSheets { codes { half } } }');
    return withCode(server, body.data.signInSheets.at(-1).codes[0].half);
  }

  async function expectAllNamed(command: string, code: number): Promise<void> {
    const ran = await run(command);
    for (const name of names) expect(ran.text).toMatch(new RegExp(`${name}[^.]*TypeError: Planted`));
    expect(ran.code).toBe(code);
  }

  async function expectImpaired(answer: object): Promise<void> {
    for (const name of names) await waitForLog(logFile, new RegExp(`"${associationWithout(name)}".*has stopped`));
    await waitUntilFolded();
    expect(await purchasesOf('no_actionboard')).toMatchObject(answer);
    expect(await purchasesOf('village')).toEqual(onePurchase);
  }

  await step('the log and the API say so, and another association goes on', async () => {
    for (const association of [...names.map(associationWithout), 'village']) {
      const village = await found(server, association, sideMatters.includes(association) ? 1 : 0, [
        'coordinator',
        'treasurer',
      ]);
      if (['no_actionboard', 'village', ...sideMatters].includes(association))
        await village.by.coordinator.does('openBulkPurchase', purchase(village));
    }
    await expectImpaired({ data: { bulkPurchases: { nodes: [] } }, extensions: { incomplete: ['action-board'] } });
    expect(await waitForLog(logFile, /SupplierRegistered/)).not.toMatch(/Seed Union|Almaz/);
  });

  await step('a program that asks for its own write is refused', async () => {
    const coordinator = await coordinatorOf('no_actionboard');
    await coordinator.does('registerSupplier', { name: 'Oil Mill' });
    await expect(coordinator.ask(purchases)).rejects.toThrow('PROJECTION_FAULTED');
  });

  await step('people sign in and see Home, whichever read model has stopped', async () => {
    const refusedPages: string[] = [];
    async function visit(association: string, person: string, paths: readonly string[]): Promise<void> {
      const open = await signIn(association, person);
      for (const path of paths)
        if ((await open(`/${association}/${path}`)).status !== 200)
          refusedPages.push(`${person} ${association}/${path}`);
    }
    for (const name of names) await visit(associationWithout(name), 'coordinator', ['home']);
    for (const association of sideMatters) {
      const { bulkPurchases } = await (
        await coordinatorOf(association)
      ).ask('{ bulkPurchases(first: 1) { nodes { id } } }');
      for (const person of ['treasurer', 'delegate0'])
        await visit(association, person, ['home', 'money', `purchases/${bulkPurchases.nodes[0].id}`]);
    }
    expect(refusedPages).toEqual([]);
  });

  await step('only the pages that need it say so, and their downloads and papers are refused', async () => {
    for (const [association, path, status, hasNotice] of [
      ['no_actionboard', 'purchases', 200, true],
      ['no_actionboard', 'tasks', 200, true],
      ['no_actionboard', 'campaigns', 200, false],
      ['no_accounts', 'money', 200, true],
      ['no_accounts', 'money/cashbook?download=csv', 503, true],
      ['no_findings', 'money/cashbook?download=csv', 200, false],
      ['no_findings', 'audit/report', 503, true],
      ['no_facts', 'results', 200, true],
      ['village', 'money', 200, false],
    ] as const) {
      const page = await (await signIn(association))(`/${association}/${path}`);
      expect([path, page.status, (await page.text()).includes(notice)]).toEqual([path, status, hasNotice]);
    }
  });

  await step('a form is saved, and the next page is shown', async () => {
    const open = await signIn('no_directory');
    const form = new URLSearchParams({ do: 'registerSupplier', idempotencyKey: 'oil-mill-form', name: 'Oil Mill' });
    expect((await open('/no_directory/home', form)).status).toBe(303);
    expect(await (await open('/no_directory/home')).text()).toContain(notice);
  });

  await step('a form that edits old values is refused', async () => {
    const open = await signIn('no_directory');
    const path = '/no_directory/people/settings';
    const page = parse(await (await open(path)).text());
    const form = [...page.querySelectorAll('main form')].find((shown) => readField(shown, 'firstValues'))!;
    const fields = new URLSearchParams();
    for (const { name, value } of fieldsIn(form)) fields.append(name, value);
    expect(await (await open(path, fields)).text()).toContain('could undo a later change');
  });

  await step('only the export of an affected association lacks its figures', async () => {
    const withoutFigures = 'has the events but no figures';
    expect(await run('audit export no_facts')).toEqual({ code: 0, text: expect.stringContaining(withoutFigures) });
    expect(await run('audit export village')).toEqual({ code: 0, text: expect.not.stringContaining(withoutFigures) });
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
    expect(await run(`store backup ${root}/log`)).toMatchObject({ code: 0 });
    expect(await run(`store restore ${root}/log --replace`)).toMatchObject({ code: 0 });
    await expectAllNamed('projections rebuild', 1);
    await expectAllNamed('doctor', 1);
    server = await SpawnedServer.start(dataDir, broken, loggingTo(logFile));
    await expectImpaired(refused);
  });

  await step('a corrected version shows all that was entered meanwhile', async () => {
    await server.stop();
    server = await SpawnedServer.here(dataDir);
    expect(await purchasesOf('no_actionboard')).toMatchObject(onePurchase);
    expect((await run('doctor')).text).toMatch(/^ok +Read models/m);
  });
});
