import { randomBytes } from 'node:crypto';
import { chownSync, existsSync, mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { holdLock, LogRows } from '@jointly/event-store';
import type { AssociationId } from '@jointly/kernel';
import { itWith, SmallDisk } from '../faults/real-faults';
import { Client } from '../../support/harness/client';
import { expectSoundLog, jointly } from '../../support/harness/command-line';
import { freshDirectory, SpawnedServer } from '../../support/harness/spawned-server';
import { found, type Village } from '../../support/scenes/village';
import { backupKeys, enterWithPaper, filesIn, generous, pathIn } from './scene';

function eventsIn(directory: string): string[] {
  const log = new LogRows(join(directory, 'log'));
  const bodies = [...log.rows('village' as AssociationId)].map(({ body }) => body);
  log.close();
  return bodies;
}

async function namesOn(server: SpawnedServer): Promise<string[]> {
  const coordinator = await Client.of(server, 'coordinator@village', 'village');
  const { enterprises } = await coordinator.ask('{ enterprises(first: 100) { nodes { name } } }');
  return enterprises.nodes.map(({ name }: { name: string }) => name);
}

describe('A full backup', () => {
  const root = freshDirectory();
  const at = (...path: string[]): string => join(root, ...path);
  const masterKey = { JOINTLY_MASTER_KEY: randomBytes(32).toString('base64') };
  let keys: Awaited<ReturnType<typeof backupKeys>>;
  let server: SpawnedServer;
  let village: Village;
  let paper: string;
  let backup: string;

  const create = (args: string[], settings: object = {}) =>
    jointly(server.directory, ['backup', 'create', ...args], { ...keys.making, ...masterKey, ...settings });
  const restore = (directory: string, args = [backup], settings: object = {}) =>
    jointly(directory, ['backup', 'restore', ...args], { ...keys.opening, ...settings });
  const verify = (file: string) => jointly(at('none'), ['backup', 'verify', file], keys.opening);
  const refusal = (why: RegExp) => ({
    code: 1,
    out: '',
    err: expect.stringMatching(new RegExp(`^jointly: .*${why.source}.*\n$`)),
  });

  beforeAll(async () => {
    keys = await backupKeys();
    server = await SpawnedServer.start(at('data'), { ...generous, ...masterKey });
    village = await found(server, 'village', 1, ['coordinator', 'treasurer']);
    paper = await enterWithPaper(server, village, 3_000_000);
    writeFileSync(at('data', 'bids', 'village.tender.supplier'), 'sealed');
    backup = pathIn(await create([at('first')]));
  });
  afterAll(async () => {
    await server.stop();
    rmSync(root, { recursive: true });
  });

  it('can be made under load, and restores on another machine every event, name and document that existed when it was made', async () => {
    const load = { isOn: true };
    const before = eventsIn(server.directory).length;
    const writers = [1, 2].map(async () => {
      for (let count = 0; load.isOn && count < 45; count++) await enterWithPaper(server, village);
    });
    await enterWithPaper(server, village);
    const made = await create([at('busy')]);
    load.isOn = false;
    await Promise.all(writers);
    expect(made).toMatchObject({ code: 0, err: '' });
    const restored = await restore(at('elsewhere'), [at('busy')]);
    expect(restored).toMatchObject({ code: 0, err: '', out: expect.stringContaining('the master key is in') });
    const events = eventsIn(at('elsewhere')).slice(0, -1);
    expect(events.length).toBeGreaterThan(before);
    expect(eventsIn(server.directory).length).toBeGreaterThan(events.length);
    expect(events).toEqual(eventsIn(server.directory).slice(0, events.length));
    for (const folder of ['evidence', 'bids', 'auth']) {
      expect(filesIn(at('elsewhere', folder))).not.toEqual({});
      expect(filesIn(at('data', folder))).toMatchObject(filesIn(at('elsewhere', folder)));
    }
    expect(await jointly(at('elsewhere'), ['store', 'verify'])).toMatchObject({ code: 0, err: '' });
    await expectSoundLog({ directory: at('elsewhere') }, 'village');
    const other = await SpawnedServer.here(at('elsewhere'));
    const names = await namesOn(other).finally(() => other.stop());
    expect(names).toHaveLength(events.filter((body) => body.includes('"type":"EnterpriseRegistered"')).length);
    expect(await namesOn(server)).toEqual(expect.arrayContaining(names));
  });

  it('is restored with the master key and the documents folder that the new machine’s settings name', async () => {
    const settings = { JOINTLY_MASTER_KEY: randomBytes(32).toString('base64'), JOINTLY_PAPERS_DIR: at('papers') };
    expect(await restore(at('other-key'), [backup], settings)).toMatchObject({ code: 0, err: '' });
    expect([at('other-key', 'keys', 'master.key'), at('other-key', paper)].filter(existsSync)).toEqual([]);
    expect(readFileSync(at('papers', paper)).equals(readFileSync(at('data', paper)))).toBe(true);
    const other = await SpawnedServer.here(at('other-key'), settings);
    expect(await namesOn(other).finally(() => other.stop())).toContain('Presser 0');
  });

  it('is not restored, and no folder is created, if its file is truncated or the secret is wrong', async () => {
    writeFileSync(at('cut.age'), readFileSync(backup).subarray(0, -1));
    expect(await restore(at('new'), [at('cut.age')])).toEqual(refusal(/cut off/));
    expect(await verify(at('cut.age'))).toEqual(refusal(/cut off/));
    expect(await restore(at('new'), [backup], (await backupKeys()).opening)).toEqual(refusal(/does not open/));
    expect(existsSync(at('new'))).toBe(false);
  });

  it('is restored over existing data only with --replace and a stopped server, and the old data is set aside', async () => {
    expect(await restore(server.directory)).toEqual(refusal(/restore with --replace/));
    expect(await restore(server.directory, [backup, '--replace'])).toEqual(refusal(/Another process has the log/));
    await restore(at('twice'));
    writeFileSync(at('twice', 'evidence', 'later'), 'later');
    const before = filesIn(at('twice'));
    expect((await restore(at('twice'), [backup, '--replace'], (await backupKeys()).opening)).code).toBe(1);
    expect(filesIn(at('twice'))).toEqual(before);
    const { out } = await restore(at('twice'), [backup, '--replace']);
    const kept = filesIn(/is kept in (\S+)\./.exec(out)?.[1] ?? '');
    expect({ ...kept, 'log/lock.db': before['log/lock.db'] }).toEqual(before);
    expect(existsSync(at('twice', 'evidence', 'later'))).toBe(false);
  });

  it('waits for another backup that is being made', async () => {
    const lock = holdLock(at('data', 'backup-state'));
    setTimeout(() => lock.close(), 1_500);
    expect(await create([at('later')])).toMatchObject({ code: 0, err: expect.stringContaining('begins after it') });
  });

  it('deletes only its own oldest copies once there are more than JOINTLY_BACKUP_KEEP', async () => {
    const others = ['jointly-2020-01-01T020000Z-00000000.tar.gz.age', 'notes.txt'];
    mkdirSync(at('kept'));
    for (const name of [...others, `${basename(backup)}.partial`]) writeFileSync(at('kept', name), '');
    const settings = { JOINTLY_BACKUP_TO: at('kept'), JOINTLY_BACKUP_KEEP: '2' };
    const made: string[] = [];
    for (let count = 0; count < 3; count++) made.push(basename(pathIn(await create([], settings))));
    expect(readdirSync(at('kept')).sort()).toEqual([...others, ...made.slice(1)].sort());
    expect((await jointly(server.directory, ['backup', 'list'], settings)).out).toContain(made[2]);
    expect(await verify(at('kept'))).toEqual(refusal(/several installations/));
  });

  it.each([
    ['without a public key', { JOINTLY_BACKUP_PUBLIC_KEY: '' }, /PUBLIC_KEY is not set/],
    ['without the master key', { JOINTLY_MASTER_KEY: '' }, /There is no master key/],
    ['with another master key', { JOINTLY_MASTER_KEY: randomBytes(32).toString('base64') }, /does not open/],
    ['of a log on EventStoreDB', { JOINTLY_EVENT_STORE_URL: 'esdb://127.0.0.1' }, /is on EventStoreDB/],
    ['of another directory', { JOINTLY_DATA_DIR: at('none') }, /There is no installation/],
  ])('is not made %s', async (_how, settings, why) => {
    expect(await create([at('refused')], settings)).toEqual(refusal(why));
    expect([filesIn(at('refused')), existsSync(at('none'))]).toEqual([{}, false]);
  });

  itWith(['a mounted tmpfs'], 'keeps earlier backups and leaves no partial file if the disk is full', async () => {
    const disk = new SmallDisk(at('disk'), 7);
    try {
      const settings = { JOINTLY_BACKUP_TO: disk.path, JOINTLY_BACKUP_KEEP: '1' };
      const first = basename(pathIn(await create([], settings)));
      writeFileSync(at('disk', 'other'), Buffer.alloc(2_000_000));
      expect(await create([], settings)).toEqual(refusal(/disk\/ is full/));
      expect(await restore(at('disk', 'data'))).toEqual(refusal(/is full/));
      expect(await restore(at('local'), [backup], { JOINTLY_PAPERS_DIR: disk.path })).toEqual(refusal(/disk is full/));
      expect([
        Object.keys(filesIn(disk.path))
          .filter((name) => !name.endsWith('.lock'))
          .sort(),
        existsSync(at('local')),
      ]).toEqual([[first, 'other'], false]);
    } finally {
      disk.remove();
    }
  });

  // Only root may mount a disk, and only root may give files away.
  itWith(['a mounted tmpfs'], 'belongs to the owner of the data directory if root restores it', async () => {
    mkdirSync(at('owned'));
    chownSync(at('owned'), 4_321, 4_321);
    await restore(at('owned'));
    const names = readdirSync(at('owned'), { recursive: true, encoding: 'utf8' });
    expect(new Set(names.map((name) => statSync(at('owned', name)).uid))).toEqual(new Set([4_321]));
    expect(await create([at('refused')], { JOINTLY_DATA_DIR: at('owned') })).toEqual(
      refusal(/as the user of the server/),
    );
  });

  it('names the missing and damaged documents when it is created, verified or restored', async () => {
    const damaged = await enterWithPaper(server, village);
    const settings = { JOINTLY_BACKUP_TO: at('lacking'), JOINTLY_BACKUP_KEEP: '1' };
    const complete = pathIn(await create([], settings));
    rmSync(at('data', paper));
    writeFileSync(at('data', damaged), 'damaged');
    const named = expect.stringMatching(
      new RegExp(`^missing: ${paper} \\(event \\d+.*\ndamaged: ${damaged} .*\n2 papers`),
    );
    const made = await create([], settings);
    expect([made.code, made.err, existsSync(complete)]).toEqual([0, named, true]);
    expect(await verify(pathIn(made))).toMatchObject({ code: 1, err: named });
    expect(await restore(at('without'), [pathIn(made)])).toMatchObject({ code: 0, err: named });
    await jointly(at('without'), ['backup', 'create'], { ...keys.making, ...settings });
    expect([existsSync(pathIn(made)), existsSync(complete)]).toEqual([false, true]);
    expect(await jointly(server.directory, ['store', 'verify'], masterKey)).toMatchObject({ code: 1, err: named });
    expect((await jointly(server.directory, ['store', 'backup', at('log')])).out).toContain('jointly backup create');
    expect(await jointly(at('without'), ['store', 'restore', at('log'), '--replace'])).toMatchObject({
      code: 0,
      err: named,
    });
    expect(await jointly(at('without'), ['store', 'verify', at('log')])).toMatchObject({
      code: 0,
      err: expect.stringContaining(`missing: ${damaged}`),
    });
  });
});
