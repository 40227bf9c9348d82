import { rmSync } from 'node:fs';
import { basename, join } from 'node:path';
import { LogRows } from '@jointly/event-store';
import { openDatabase } from '@jointly/sqlite';
import { jointly } from '../../support/harness/command-line';
import { freshDirectory, SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest } from '../../support/harness/story';
import { found } from '../../support/scenes/village';
import { loggingTo, runShipped, waitForLog } from '../faults/operator';
import { itWith } from '../faults/real-faults';
import { startSeaweed } from '../papers/seaweed';
import { backupKeys, pathIn } from './scene';

function associationsIn(directory: string): string[] {
  const log = new LogRows(join(directory, 'log'));
  const trees = log.trees();
  log.close();
  return trees.slice(1).map(({ association }) => association);
}

/** A stopped installation with one association. */
async function install(bucket?: string) {
  const root = freshDirectory();
  afterTest(async () => rmSync(root, { recursive: true }));
  const dataDir = join(root, 'data');
  const { making, opening } = await backupKeys();
  const settings = { ...making, JOINTLY_BACKUP_TO: `${bucket ?? root}/backups`, JOINTLY_BACKUP_KEEP: '1' };
  const backup = (...args: string[]) => jointly(dataDir, ['backup', ...args], { ...settings, ...opening });
  const server = await SpawnedServer.here(dataDir);
  await found(server, 'village', 0, ['coordinator', 'treasurer']);
  await server.stop();
  return { dataDir, settings, backup, logFile: join(root, 'server.log') };
}

async function loseAndRestore(bucket?: string): Promise<void> {
  const { dataDir, settings, backup, logFile } = await install(bucket);
  const doctor = async (changed = {}) =>
    (await runShipped('doctor', { ...settings, ...changed, JOINTLY_DATA_DIR: dataDir })).text;
  const ofLostLog = pathIn(await backup('create'));
  rmSync(dataDir, { recursive: true });
  const server = await SpawnedServer.start(dataDir, settings, loggingTo(logFile));
  const ofEmptyLog = await backup('create');
  expect(await doctor()).toMatch(/^failure +Last backup .*jointly backup restore \S+ --replace/m);
  expect(ofEmptyLog.err).toContain('jointly backup restore');
  await waitForLog(logFile, /jointly backup restore/);
  expect(pathIn(await backup('verify', 'latest'))).toBe(ofLostLog);
  expect(await doctor({ JOINTLY_BACKUP_TO: `${settings.JOINTLY_BACKUP_TO}-new` })).not.toContain('backup restore');

  await found(server, 'meanwhile', 0, ['coordinator', 'treasurer']);
  await server.stop();
  const ofNewLog = pathIn(await backup('create'));
  const asked = await backup('restore', 'latest', '--replace');
  const name = /(\S+) \(\d+ kB\): lost data/.exec(asked.err)?.[1] ?? '';
  expect([asked.code, name]).toEqual([1, basename(ofLostLog)]);
  const { out } = await backup('restore', name, '--replace');
  expect(associationsIn(dataDir)).toEqual(['village']);
  expect(associationsIn(/kept in (\S+)\. /.exec(out)?.[1] ?? '')).toEqual(['meanwhile']);
  expect(pathIn(await backup('verify', 'latest'))).toBe(ofLostLog);
  await backup('create');
  expect((await backup('list')).out).toContain(ofNewLog);
  expect(await doctor()).not.toContain('backup restore');
}

describe('A server that starts empty beside backups of its lost log points to them, and is restored', () => {
  it('from a folder', () => loseAndRestore());

  itWith(['seaweedfs'], 'from a bucket', async () => {
    const { setting, stop } = await startSeaweed();
    await loseAndRestore(setting).finally(stop);
  });
});

test('A backup with a damaged key does not verify, but is restored under its own master key', async () => {
  const { dataDir, backup } = await install();
  const keys = openDatabase(join(dataDir, 'keys', 'keys.db'));
  keys.exec('UPDATE keys SET wrapped = zeroblob(length(wrapped)) WHERE id = (SELECT max(id) FROM keys)');
  keys.close();
  expect(await backup('create')).toMatchObject({ code: 0 });
  expect(await backup('verify', 'latest')).toMatchObject({ code: 1, err: expect.stringContaining('damaged key') });
  expect(await backup('restore', 'latest', '--replace')).toMatchObject({ code: 0 });
});
