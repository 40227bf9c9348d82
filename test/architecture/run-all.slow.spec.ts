import { spawnSync } from 'node:child_process';
import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { root } from './tree';

function runAll(...names: string[]) {
  const cwd = mkdtempSync(join(tmpdir(), 'jointly-scripts-'));
  const scripts = { types: 'exit 2', format: 'echo formatted', lint: 'exit 1' };
  writeFileSync(join(cwd, 'package.json'), JSON.stringify({ scripts }));
  return spawnSync(process.execPath, [join(root, 'scripts/run-all.mjs'), ...names], { cwd, encoding: 'utf8' });
}

describe('scripts/run-all.mjs', () => {
  it('succeeds if every script does', () => {
    expect(runAll('format')).toMatchObject({ status: 0, stdout: 'formatted\n', stderr: '' });
  });

  it('goes on after a script fails, and names all that failed', () => {
    const stderr = 'Failed: npm run types, npm run lint\n';
    expect(runAll('types', 'format', 'lint')).toMatchObject({ status: 1, stdout: 'formatted\n', stderr });
  });
});
