import { randomBytes } from 'node:crypto';
import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { approvedKey, book } from '../../api/live/follower';
import { startStandIn } from '../eventstoredb/stand-in/stand-in';
import { Client, eventually, moveClock } from '../../support/harness/client';
import { jointly } from '../../support/harness/command-line';
import { freshDirectory, SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { demanded } from '../../support/scenes/tender';
import { found, opening, type Village } from '../../support/scenes/village';
import { backupKeys, enterWithPaper, filesIn, pathIn } from './scene';

const checklist = '“After a restore” in docs/operations/backup.md';
const newKey = (): string => randomBytes(32).toString('base64');

let root: string;
let server: SpawnedServer;
let settings: Record<string, string>;

beforeEach(() => {
  root = freshDirectory();
  settings = { JOINTLY_MASTER_KEY: newKey() };
});

afterEach(async () => {
  await server.stop();
  rmSync(root, { recursive: true });
});

const at = (...path: string[]): string => join(root, ...path);
const run = (command: string, more = {}) => jointly(at('data'), command.split(' '), { ...settings, ...more });

async function start(): Promise<void> {
  server = await SpawnedServer.here(at('data'), settings);
}

/** Makes a backup. The result stops the server and restores that backup. */
async function backUp() {
  const keys = await backupKeys();
  const file = pathIn(await run(`backup create ${at('backups')}`, keys.making));
  return async () => {
    await server.stop();
    const { code, out } = await run(`backup restore ${file} --replace`, keys.opening);
    expect([code, out]).toEqual([0, expect.stringContaining(checklist)]);
  };
}

/** Erases the association as its officers allow it, and returns the record. */
async function eraseWithConsent({ by }: Village): Promise<string> {
  await by.coordinator.doesApproved('closeAssociation', {});
  await by.coordinator.doesApproved('allowErasure', {});
  const headers = { authorization: `Bearer ${await server.token('cashier@village')}` };
  await (await fetch(`${server.url}/association-archive`, { headers })).arrayBuffer();
  await moveClock(server, '2026-04-06T08:00:00Z');
  const { out, err } = await eventually(
    () => run('association erase village --confirm'),
    ({ code }) => code === 0,
  );
  expect(out).toMatch(/^Village is erased\. Earlier backups .*\n$/);
  return /^jointly-erasure\/village\/.*\n/m.exec(err)![0];
}

const countEvents = async (): Promise<string | undefined> => /(\d+) events/.exec((await run('store verify')).out)?.[1];

async function expectErased(): Promise<void> {
  await expect(
    Client.of(server, 'coordinator@village', 'village').then((client) => client.ask('{ association { name } }')),
  ).rejects.toThrow('ASSOCIATION_UNKNOWN');
  expect(filesIn(at('data', 'evidence'))).toEqual({});
  const eventCount = await countEvents();
  await moveClock(server, '2027-04-06T08:00:00Z');
  expect(await countEvents()).toBe(eventCount);
  expect((await fetch(`${server.url}/health/ready`)).status).toBe(200);
  const key = (await run('audit key')).out.trim();
  const verdict = await run(`audit verify ${at('data')} --key ${key}`);
  expect(verdict).toMatchObject({ code: 0, out: expect.stringContaining('rests on the operator’s record') });
}

test('An erased association that a restore brings back is erased again only with its record', async () => {
  await start();
  const restoreEmpty = await backUp();
  const village = await found(server, 'village', 2, ['coordinator', 'treasurer', 'cashier', 'approver']);
  await enterWithPaper(server, village);
  // The deadlines of this purchase would pass in the restored association.
  await village.by.coordinator.does('openBulkPurchase', opening(village));
  const restore = await backUp();
  const record = await eraseWithConsent(village);
  expect(await run('association erasure-records')).toEqual({ code: 0, out: record, err: '' });
  writeFileSync(at('record.txt'), Buffer.from(`\uFEFF${record.replace(/.{1,72}/g, '> $&\r\n')}`, 'utf16le'));
  await restore();
  await start();

  await step('The data that was set aside still gives the record, and shows the lost erasure', async () => {
    const setAside = readdirSync(at('data')).find((name) => name.startsWith('before-restore-'))!;
    expect((await run(`association erasure-records --data-dir ${at('data', setAside)}`)).out).toBe(record);
    expect((await run('association erasure-records')).out).toBe('');
    expect((await run('store lost')).out).toMatch(/:\d\d {2}The association was erased/);
  });

  await step('Without a whole record or without --confirm, nothing changes', async () => {
    const eventCount = await countEvents();
    const refusals = {
      '': 'with --record',
      ' --record nowhere': 'no file',
      [` --record ${record.slice(0, 99)}`]: 'cut',
    };
    for (const [option, reason] of Object.entries(refusals))
      expect(await run(`association erase village --confirm${option}`)).toEqual({
        code: 1,
        out: '',
        err: expect.stringContaining(reason),
      });
    expect((await run(`association erase village --record ${record.trim()}`)).out).toMatch(
      /Nothing was changed.*papers \(1\)/,
    );
    expect(await countEvents()).toBe(eventCount);
  });

  await step('With the record, the open association is erased, and no deadline of it passes', async () => {
    const stdin = jest
      .spyOn(process, 'stdin', 'get')
      .mockReturnValue(Readable.from([readFileSync(at('record.txt'))]) as never);
    expect((await run('association erase village --record - --confirm')).out).toContain('Village is erased.');
    stdin.mockRestore();
    await expectErased();
  });

  await step('The record does not erase another association that has got the id', async () => {
    await restoreEmpty();
    await start();
    await found(server, 'village', 0);
    const { code, err } = await run(`association erase village --record ${at('record.txt')} --confirm`);
    expect([code, err]).toEqual([1, expect.stringContaining('another association that had the id village')]);
  });

  await step('It stays valid after a change of the master key and a move to EventStoreDB', async () => {
    const database = await startStandIn();
    afterTest(() => database.stop());
    await restore();
    const masterKey = newKey();
    expect(await run('keys rotate', { JOINTLY_NEW_MASTER_KEY: masterKey })).toMatchObject({ code: 0 });
    settings = { JOINTLY_MASTER_KEY: masterKey, JOINTLY_EVENT_STORE_URL: database.url };
    for (const command of ['store migrate --from sqlite:', 'projections rebuild'])
      expect(await run(command)).toMatchObject({ code: 0 });
    await start();
    expect((await run(`association erase village --record ${at('record.txt')} --confirm`)).code).toBe(0);
    await expectErased();
    await server.stop();
  });
});

test('`store lost` prints what each kind of restore has lost, in the words of the history', async () => {
  await start();
  const village = await found(server, 'village', 2);
  const neighbour = await found(server, 'neighbour', 0);
  expect(await run('store lost')).toMatchObject({
    code: 1,
    err: expect.stringContaining('No restore has set a log aside'),
  });
  const restore = await backUp();
  await run(`store backup ${at('log-alone')}`);
  await demanded(village);
  await neighbour.by.coordinator.does('registerSupplier', { name: 'Mill\u009b2J' });
  await restore();

  const { out } = await run('store lost');
  expect(out).toMatch(/^neighbour has lost 1 event\.\n.*\n {2}\d+ {2}2026-01-05 11:00 {2}Almaz .*Mill 2J/);
  expect(out).toMatch(/village has lost \d+ events.*Presser 0/s);
  expect(out).not.toMatch(/[^\n\P{Cc}]|\u202e|(person|enterprise)_/u);
  expect((await run('store lost --association village')).out).not.toContain('Mill');

  await start();
  await (await Client.of(server, 'coordinator@village', 'village')).does('registerSupplier', { name: 'Late Union' });
  await server.stop();
  expect((await run(`store restore ${at('log-alone')} --replace`)).out).toContain(checklist);
  expect((await run('store lost')).out.match(/Late Union|Presser/g)).toEqual(['Late Union']);
});

test('`store lost` says what officers need in order to repeat an erasure, a revocation and a payment', async () => {
  await start();
  const village = await found(server, 'village', 0);
  const { coordinator } = village.by;
  const { programKeyId } = await approvedKey(village, ['MONEY']);
  const { personId } = await coordinator.does('registerPerson', { person: { name: 'Eyob Alemu' } }, 'personId');
  const restore = await backUp();
  await coordinator.does('eraseEntry', { id: personId, reason: 'OBJECTION' });
  await coordinator.does('revokeProgramKey', { programKeyId });
  await book(village, -250);
  await restore();

  const { out } = await run('store lost');
  expect(out).toMatch(
    /erased.* It concerns Eyob Alemu\.\n.*evoked.* It concerns Books\.\n.*250.* It is dated 2026-01-05 10:00\./,
  );
  expect(out).not.toMatch(/\dZ/);
  expect((await run('store lost --association vilage')).err).toContain('It lacks events of village, so check the id.');
});
