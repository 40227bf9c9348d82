import { spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, rmSync } from 'node:fs';
import { version } from '../../../package.json';
import { freshDirectory, spawnServer } from '../../support/harness/spawned-server';

const jointly = (...args: string[]) => spawnSync('dist/apps/cli/src/main.js', args, { encoding: 'utf8' });

describe('The version number in package.json', () => {
  it('equals the version in package-lock.json', () => {
    expect(JSON.parse(readFileSync('package-lock.json', 'utf8')).packages[''].version).toBe(version);
  });

  it.each(['--version', '-V'])('is printed by `jointly %s`', (option) => {
    expect(jointly(option)).toMatchObject({ status: 0, stdout: `${version}\n` });
  });

  it('is not printed just because the value of an option begins with -V', () => {
    expect(jointly('store', 'verify', '--data-dir', '-Vega').stderr).toContain('-Vega');
  });

  it('is logged at the start, whatever the log level', async () => {
    const directory = freshDirectory();
    const server = spawnServer({ JOINTLY_DATA_DIR: directory, JOINTLY_LOG_LEVEL: 'silent' });
    const [printed] = await once(server.stdout, 'data');
    server.kill();
    await once(server, 'exit');
    rmSync(directory, { recursive: true });
    expect(String(printed)).toContain(`"version":"${version}"`);
  });
});
