import { randomBytes } from 'node:crypto';
import { cpSync, existsSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { caughtUp } from '../../../support/harness/caught-up';
import { jointly } from '../../../support/harness/command-line';
import { SpawnedServer } from '../../../support/harness/spawned-server';
import { afterTest } from '../../../support/harness/story';
import { found, type Village } from '../../../support/scenes/village';
import { treeIn } from '../adapter/copies';
import { Nodes, until } from '../nodes';
import { startStandIn, type StandIn } from '../stand-in/stand-in';

const nodes = new Nodes();
let standIn: StandIn;
let settings: Record<string, string>;
let server: SpawnedServer;
let village: Village;
/** The data directory of a server that stopped before the village was founded. */
const lagging = nodes.newDirectory();

beforeAll(async () => {
  standIn = await startStandIn();
  settings = {
    JOINTLY_EVENT_STORE_URL: standIn.url,
    JOINTLY_MASTER_KEY: randomBytes(32).toString('base64'),
    JOINTLY_PAPERS_DIR: nodes.newDirectory(),
    JOINTLY_CLOCK: 'wall',
  };
  server = await SpawnedServer.here(nodes.newDirectory(), settings);
  await (await SpawnedServer.here(lagging, settings)).stop();
  village = await found(server, 'village', 0, ['coordinator', 'treasurer']);
});
afterAll(() => server.stop().then(() => nodes.discard()));

const register = (name: string) => village.by.coordinator.does('registerSupplier', { name }, 'supplierId');
const run = (command: string, changes = {}) =>
  jointly(lagging, command.replace('<data>', lagging).split(' '), { ...settings, ...changes });

async function exportWith(url: string) {
  const file = join(nodes.newDirectory(), 'village.jsonl');
  const { code, err } = await run(`audit export village --to ${file}`, { JOINTLY_EVENT_STORE_URL: url });
  return { code, err, out: code === 0 ? readFileSync(file, 'utf8') : '' };
}

describe('On a copy of the log that lags', () => {
  it.each([
    'audit export village --to <data>/village.jsonl',
    'audit checkpoint village',
    'audit verify <data>',
    'audit names <data>',
    'store verify',
    'projections status',
    'projections rebuild',
  ])('`%s` catches up first', async (command) => {
    const { supplierId } = await register(command);
    expect(await run(command)).toMatchObject({ code: 0, err: expect.not.stringContaining('may lack') });
    expect((await exportWith('')).out).toContain(supplierId);
  });

  it.each([
    'audit export village --to <data>/required.jsonl',
    'audit checkpoint village',
    'audit verify <data>',
    'audit prove <data> village/1 --to <data>/required.jsonl',
    'audit explain <data> anybody',
    'audit forecasts <data>',
    'audit replay <data> anything',
    'audit names <data>',
    'store verify',
    'projections status',
    'projections rebuild',
  ])('`%s --require-current` fails without output if the copy can’t catch up', async (command) => {
    const ran = await run(`${command} --require-current`, { JOINTLY_EVENT_STORE_URL: 'esdb:' });
    expect(ran).toEqual({ code: 1, out: '', err: expect.stringContaining('may lack the newest events') });
    expect(existsSync(join(lagging, 'required.jsonl'))).toBe(false);
  });

  it('an export has the newest names, and verifies although the read models lag', async () => {
    await register('Mill');
    const file = join(nodes.newDirectory(), 'village.jsonl');
    await run(`audit export village --names --require-current --to ${file}`);
    expect((await run(`audit names ${file}`)).out).toContain('"Mill"');
    expect(await run(`audit verify ${file}`)).toMatchObject({ code: 0, err: '' });
  });

  it('an export waits for the server that keeps the copy', async () => {
    const node = await startStandIn({ log: standIn.log });
    node.faults.silence = true;
    const keeper = await nodes.open(node, { directory: join(lagging, 'log-copy'), clock: 'wall' });
    const { supplierId } = await register('Press');
    const askedNode = await startStandIn({ log: standIn.log });
    const exported = exportWith(askedNode.url);
    await Promise.race([exported, until(() => askedNode.calls.read > 3)]);
    node.faults.silence = false;
    node.cutSubscriptions('unavailable');
    expect(await exported).toMatchObject({ out: expect.stringContaining(supplierId), err: '' });
    await keeper.close();
  });

  it('an export says why it can’t catch up, and has what the copy has', async () => {
    const expectWarning = async (url: string, reason: string) =>
      expect(await exportWith(url)).toEqual({
        code: 0,
        out: expect.stringContaining(village.supplierId),
        err: expect.stringMatching(`may lack the newest events.*${reason}`),
      });
    await expectWarning('', 'Set JOINTLY_EVENT_STORE_URL');
    const elsewhere = await startStandIn();
    await (await nodes.open(elsewhere)).close();
    await expectWarning(elsewhere.url, 'another log');
    elsewhere.faults.hanging = true;
    await expectWarning(elsewhere.url, 'Start the nodes');
    elsewhere.stop();
    await expectWarning(elsewhere.url, 'Start the nodes');
  });

  it('`store verify` leaves a backup of the copy as it is', async () => {
    const backup = nodes.newDirectory();
    cpSync(lagging, backup, { recursive: true });
    const copy = join(backup, 'log-copy');
    const tree = treeIn(copy);
    await register('Dryer');
    expect((await run(`store verify ${copy}`)).out).toContain('All are unchanged');
    expect(treeIn(copy)).toEqual(tree);
  });

  it('`projections prepare` reads the copy as it is, and a server starts with what it has prepared', async () => {
    const directory = nodes.newDirectory();
    cpSync(lagging, directory, { recursive: true });
    for (const part of ['read', 'processes.db']) rmSync(join(directory, part), { recursive: true });
    const listPrepared = () => readdirSync(join(directory, 'read')).filter((file) => file.endsWith('.next'));
    const tree = treeIn(join(directory, 'log-copy'));
    const { supplierId } = await register('Oven');
    const recordCount = standIn.log.records.length;

    expect(await jointly(directory, ['projections', 'prepare'], settings)).toMatchObject({ code: 0, err: '' });
    expect([treeIn(join(directory, 'log-copy')), standIn.log.records.length]).toEqual([tree, recordCount]);
    expect(listPrepared()).toContain('processes.db.next');

    const upgraded = await SpawnedServer.here(directory, settings);
    afterTest(() => upgraded.stop());
    await caughtUp(upgraded);
    expect(listPrepared()).toEqual([]);
    const { suppliers } = await village.by.coordinator.on(upgraded).ask('{ suppliers(first: 100) { nodes { id } } }');
    expect(suppliers.nodes).toContainEqual({ id: supplierId });
  });

  it('an export leaves the copy as it is if the database lacks one of its earlier events', async () => {
    const { supplierId } = await register('Lost');
    const lostIndex = standIn.log.records.findLastIndex(({ stream }) => stream.includes(supplierId));
    await register('Last in the copy');
    await run('store verify');
    await register('Only in the database');
    standIn.log.records.splice(lostIndex, 1);
    const { out, err } = await exportWith(standIn.url);
    expect(readdirSync(join(lagging, 'log-copy')).join()).not.toContain('before-');
    expect(out).toContain(supplierId);
    expect(err).toContain('differs from the database');
  });
});
