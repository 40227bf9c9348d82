import { spawnSync } from 'node:child_process';
import { chmodSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { asNobody, itWith } from '../faults/real-faults';
import { freshDirectory } from '../../support/harness/spawned-server';
import { afterTest } from '../../support/harness/story';

itWith(['a second user'], 'A backup is found from a folder that the server’s user can’t open', async () => {
  const folder = freshDirectory();
  afterTest(() => rmSync(folder, { recursive: true }));
  const cwd = join(folder, 'root');
  const name = 'jointly-2026-03-01T020000Z-00000000.tar.gz.age';
  chmodSync(folder, 0o755);
  mkdirSync(cwd, 0o700);
  writeFileSync(join(folder, name), '');
  const env = { PATH: process.env.PATH, JOINTLY_BACKUP_TO: folder };
  const command = [...asNobody, process.execPath, resolve('dist/apps/cli/src/main.js'), 'backup', 'verify'];
  const verify = (backup: string) => spawnSync('setpriv', [...command, backup], { cwd, env, encoding: 'utf8' }).stderr;
  for (const backup of ['latest', name]) expect(verify(backup)).toContain('No secret was given');
  expect(verify('other.age')).toContain('permission denied');
});
