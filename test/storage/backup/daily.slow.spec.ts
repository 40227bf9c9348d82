import { existsSync, readdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { DailyBackup } from '@jointly/backup';
import { version } from '@jointly/version';
import { Client, eventually } from '../../support/harness/client';
import { jointly } from '../../support/harness/command-line';
import { signedIn } from '../../support/harness/sign-in';
import { freshDirectory, SpawnedServer, startFails } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { found } from '../../support/scenes/village';
import { backupKeys } from './scene';

const hour = 3_600_000;

test('The daily backup is made once a day, is retried after a failure, and reports when it fails or is overdue', async () => {
  const root = freshDirectory();
  const dataDir = join(root, 'data');
  const place = join(root, 'disk', 'backups');
  const { making, opening } = await backupKeys();
  const settings = { ...making, JOINTLY_BACKUP_TO: place };
  let server = await SpawnedServer.start(dataDir);
  afterTest(async () => {
    await server.stop();
    rmSync(root, { recursive: true });
  });
  await found(server, 'village', 0, ['coordinator', 'treasurer']);

  const get = async (path: string): Promise<string> => (await fetch(server.url + path)).text();
  const metrics = (expected: RegExp) =>
    eventually(
      () => get('/metrics'),
      (text) => expected.test(text),
      60_000,
    );
  async function page(path: string, who = 'coordinator'): Promise<string> {
    const open = await signedIn(server, await Client.of(server, `${who}@village`, 'village'));
    return (await open(path)).text();
  }
  async function restart(): Promise<void> {
    await server.stop();
    server = await SpawnedServer.start(dataDir, settings);
  }

  await step('is mentioned only in Settings while it is not set up', async () => {
    expect(await page('/village/people/settings')).toContain('This server makes no daily backup.');
    expect(await page('/village')).not.toMatch(/backup/i);
  });

  await step('shows a failure in the metrics and to the coordinator, and its cause only to the operator', async () => {
    writeFileSync(join(root, 'disk'), 'This is not a folder.');
    await restart();
    const measured = await metrics(/^jointly_backup_failed 1$/m);
    expect(measured).toContain('jointly_part_impaired{part="backup"} 1');
    const home = await page('/village');
    expect(home).toMatch(/The daily backup failed\..*There is no good backup yet\. Tell the person/);
    expect(measured + home + (await get('/health/ready'))).not.toContain(root);
    expect(await page('/village', 'treasurer')).not.toMatch(/backup/i);
    expect((await jointly(dataDir, ['backup', 'list'], settings)).err).toMatch(/backup failed\. ENOTDIR.*disk/);
  });

  await step('is made after a restart once the fault is mended', async () => {
    rmSync(join(root, 'disk'));
    await restart();
    expect(await metrics(/^jointly_backup_failed 0$/m)).toMatch(
      /^jointly_backup_last_success_timestamp_seconds [1-9]/m,
    );
    expect(await page('/village')).not.toMatch(/backup/i);
    expect(await page('/village/people/settings')).toMatch(/makes a backup each day\. Last good backup: /);
    expect(await jointly(dataDir, ['backup', 'verify', 'latest'], { ...settings, ...opening })).toMatchObject({
      code: 0,
    });
  });

  await step('shows that it is overdue', async () => {
    const lastGoodAt = new Date(Date.now() - 40 * hour);
    writeFileSync(join(dataDir, 'backup-state', 'last.json'), JSON.stringify({ lastGoodAt }));
    expect(await get('/metrics')).toMatch(/^jointly_backup_overdue 1$/m);
    expect(await page('/village')).toContain('The daily backup is overdue.');
  });

  const log = { info: jest.fn(), warn: jest.fn(), error: jest.fn() };
  const order = { dataDir, backupPublicKey: making.JOINTLY_BACKUP_PUBLIC_KEY, backupKeep: 5, version };

  await step(
    'is tried again a while after a failure, and made once a day however often the server starts',
    async () => {
      await server.stop();
      const backupTo = join(root, 'second');
      const daily = new DailyBackup({ ...order, backupTo }, log);
      writeFileSync(backupTo, '');
      await daily.check();
      rmSync(backupTo);
      await daily.check();
      expect([daily.state.status, existsSync(backupTo)]).toEqual(['failed', false]);
      await daily.check(new Date(Date.now() + hour / 3));
      await new DailyBackup({ ...order, backupTo }, log).check(new Date(daily.state.lastGoodAt ?? 0));
      expect([daily.state.status, readdirSync(backupTo).length]).toEqual(['fine', 1]);
      await daily.check(new Date(Date.now() + 25 * hour));
      expect(readdirSync(backupTo)).toHaveLength(2);
    },
  );

  await step(
    'goes on once a clock that was ahead is corrected, and its backup is not taken as the latest',
    async () => {
      const backupTo = join(root, 'ahead');
      const daily = new DailyBackup({ ...order, backupTo, backupKeep: 2 }, log);
      await daily.check(new Date(Date.now() + 400 * 24 * hour));
      const [name = ''] = readdirSync(backupTo);
      const misdated = name.replace(/\d{4}/, '2999');
      renameSync(join(backupTo, name), join(backupTo, misdated));
      writeFileSync(join(dataDir, 'backup-state', 'last.json'), '{"lastGoodAt":"2999-01-01T02:00:00.000Z"}');
      await daily.check();
      expect([daily.state.status, readdirSync(backupTo).length]).toEqual(['fine', 2]);
      const there = { ...making, ...opening, JOINTLY_BACKUP_TO: backupTo, JOINTLY_BACKUP_KEEP: '2' };
      expect((await jointly(dataDir, ['backup', 'verify', 'latest'], there)).err).toContain('is dated in the future');
      await jointly(dataDir, ['backup', 'create'], there);
      expect(readdirSync(backupTo)).not.toContain(misdated);
    },
  );

  await step('is not made of an empty server', async () => {
    const empty = await SpawnedServer.here(join(root, 'empty'));
    await empty.stop();
    await new DailyBackup({ ...order, dataDir: empty.directory, backupTo: join(root, 'third') }, log).check();
    expect(existsSync(join(root, 'third'))).toBe(false);
  });

  await step('is refused at the start for a log on EventStoreDB', async () => {
    const printed = await startFails({
      ...settings,
      JOINTLY_DATA_DIR: dataDir,
      JOINTLY_EVENT_STORE_URL: 'esdb://127.0.0.1:1',
    });
    expect(printed).toContain('JOINTLY_BACKUP_TO is set, but the log is on EventStoreDB');
  });
});
