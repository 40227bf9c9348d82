import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { inTemporaryFolder } from './work-folder';

test('What a killed check of a backup left behind is removed, and the folder of a running one stays', async () => {
  const parent = mkdtempSync(join(tmpdir(), 'work-'));
  const { pid: endedPid } = spawnSync(process.execPath, ['--version']);
  const kept = [`jointly-verify-${process.pid}_a`, 'other'];
  for (const name of [...kept, `jointly-verify-${endedPid}_a`])
    mkdirSync(join(parent, name, 'keys'), { recursive: true });
  await inTemporaryFolder(parent, () => Promise.resolve());
  expect(readdirSync(parent).sort()).toEqual(kept);
  rmSync(parent, { recursive: true });
});
