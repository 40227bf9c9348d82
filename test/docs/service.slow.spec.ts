// Runs the service and the command `jointly` that the installer sets up, with their paths in a folder of the test.
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { readSettings } from '../../apps/api/src/core/settings/settings';
import { bin, scripts, version } from '../../package.json';
import { asNobody, itWith } from '../storage/faults/real-faults';
import { eventually } from '../support/harness/client';
import { freePort } from '../support/harness/free-port';
import { freshDirectory } from '../support/harness/spawned-server';
import { afterTest, step } from '../support/harness/story';
import { findPreparation, installersFile, otherSystemsPage, replaced, serverPage } from './server-page';

const programs = { '/usr/bin/node': process.execPath, '/opt/jointly': process.cwd() };
const unit = replaced(installersFile('jointly.service'), programs);
const execStart = /(?<=^ExecStart=).+/m.exec(unit)?.[0].split(' ') ?? [];
const [settingsOnPage = ''] = /^JOINTLY_PUBLIC_URL=.+\nJOINTLY_DATA_DIR=.+\n/m.exec(otherSystemsPage) ?? [];
const env = { PATH: process.env.PATH };

const variablesIn = (settings: string): Record<string, string> =>
  Object.fromEntries([...settings.matchAll(/^(\w+)='?(.*?)'?$/gm)].map(([, name, value]) => [name, value]));

/** A folder with a settings file and the command `jointly`. The user `nobody` stands in for the server's. */
function install(settingsFor: (home: string) => string, commandLine = 'dist/apps/cli/src/main.js') {
  const folder = freshDirectory();
  afterTest(() => rmSync(folder, { recursive: true }));
  const home = join(folder, 'home');
  chmodSync(folder, 0o755);
  mkdirSync(home, 0o700);
  spawnSync('chown', ['nobody:', home]);
  writeFileSync(join(folder, 'settings.env'), settingsFor(home), { mode: 0o600 });
  const wrapper = replaced(installersFile('jointly'), {
    '/opt/jointly/dist/apps/cli/src/main.js': commandLine,
    '/usr/bin/node': process.execPath,
    '/etc/jointly': folder,
    '--reuid=jointly --regid=jointly --init-groups': asNobody.join(' '),
  });
  const command = join(folder, 'jointly');
  writeFileSync(command, wrapper, { mode: 0o755 });
  const jointly = (...args: string[]) => spawnSync(command, args, { env, encoding: 'utf8' });
  return { home, command, jointly, variables: variablesIn(settingsFor(home)) };
}

describe('The manual on servers', () => {
  it('names the package of this version', () => {
    expect(new Set(otherSystemsPage.match(/jointly-[\d.]+tgz/g))).toEqual(new Set([`jointly-${version}.tgz`]));
  });

  it('starts the server as `npm start` does', () => {
    expect(execStart.slice(1).join(' ')).toBe(
      scripts.start.replace('node ', '').replace('dist', join(process.cwd(), 'dist')),
    );
  });

  it('shows only settings that the server accepts', () => {
    const mail = serverPage.match(/^JOINTLY_(SMTP_\w+|MAIL_FROM)=.*/gm) ?? [];
    const settings = readSettings(variablesIn(settingsOnPage + mail.join('\n')));
    expect(settings).toMatchObject({
      publicUrl: 'https://jointly.example.org',
      mailFrom: 'Jointly <jointly@example.org>',
    });
  });

  itWith(['systemd-analyze'], 'has a unit in which systemd finds no fault', async () => {
    const folder = freshDirectory();
    afterTest(() => rmSync(folder, { recursive: true }));
    writeFileSync(join(folder, 'jointly.service'), unit);
    const { status, stderr } = spawnSync('systemd-analyze', ['verify', join(folder, 'jointly.service')], {
      encoding: 'utf8',
    });
    // It only warns of an unknown key. It also reports on the machine's own units.
    expect([status, stderr.split('\n').filter((line) => line.includes('jointly'))]).toEqual([0, []]);
  });
});

describe('The `jointly` command that the installer sets up', () => {
  itWith(['a second user'], 'reads the settings as text, as systemd does', async () => {
    const lines = [
      '# JOINTLY_A=no',
      'JOINTLY_B=a$b&c#d=`id`',
      "JOINTLY_C='x \\y'",
      'JOINTLY_D="x y"',
      '',
      ' JOINTLY_E = A <b> ',
    ];
    const { jointly } = install(() => lines.join('\n'), '--print');
    const seen = JSON.parse(jointly('JSON.stringify(process.env)').stdout) as object;
    expect(
      Object.entries(seen)
        .filter(([name]) => name.startsWith('JOINTLY_'))
        .sort(),
    ).toEqual([
      ['JOINTLY_B', 'a$b&c#d=`id`'],
      ['JOINTLY_C', 'x \\y'],
      ['JOINTLY_D', 'x y'],
      ['JOINTLY_E', 'A <b>'],
    ]);
  });

  itWith(['a second user'], 'stays in the present folder only if the server’s user can look into it', async () => {
    const { command, home } = install(() => '', '--print');
    const closed = join(home, 'closed');
    mkdirSync(closed, 0o700);
    const folderFrom = (cwd: string) => spawnSync(command, ['process.cwd()'], { cwd, env, encoding: 'utf8' }).stdout;
    expect([folderFrom(home), folderFrom(closed)]).toEqual([`${home}\n`, '/\n']);
  });

  itWith(['a second user'], 'tells other users to use sudo', async () => {
    const { status, stderr } = spawnSync('setpriv', [...asNobody, install(() => '').command, 'doctor'], {
      encoding: 'utf8',
    });
    expect([status, stderr]).toEqual([1, expect.stringContaining('sudo jointly doctor')]);
  });
});

itWith(['a second user'], 'The service runs as one process of a user without rights, and ends on SIGTERM', async () => {
  const port = await freePort();
  const settingsFor = (folder: string): string =>
    `${replaced(settingsOnPage, { '/var/lib/jointly': folder })}JOINTLY_PORT=${port}\n`;
  const { home, jointly, variables } = install(settingsFor);
  const service = spawn('setpriv', [...asNobody, '--no-new-privs', ...execStart], {
    cwd: '/',
    env: { ...env, ...variables },
    stdio: 'ignore',
  });
  const ended = once(service, 'exit');
  afterTest(() => service.kill('SIGKILL'));
  const isReady = () =>
    fetch(`http://127.0.0.1:${port}/health/ready`).then(
      ({ ok }) => ok,
      () => service.exitCode !== null,
    );
  await eventually(isReady, Boolean);
  expect(readFileSync(`/proc/${service.pid}/task/${service.pid}/children`, 'utf8')).toBe('');

  await step('the block for an upgrade by hand runs the new program with the settings of the installed command', () => {
    const { command } = install(() => settingsFor(home), '/opt/jointly/dist/apps/cli/src/main.js');
    const [preparation = ''] = /sed .+ projections prepare/.exec(otherSystemsPage) ?? [];
    const script = replaced(preparation, { '/usr/local/bin/jointly': command, '/opt/jointly.new': process.cwd() });
    expect(spawnSync('sh', ['-c', script], { env, encoding: 'utf8' })).toMatchObject({
      status: 0,
      stdout: expect.stringContaining('The upgrade is prepared. Changed read models: 0.'),
    });
  });

  await step('the commands for npm and for containers prepare an upgrade from another folder', () => {
    const ways = [
      { words: findPreparation('node_modules'), settings: {} },
      { words: findPreparation('docker compose'), settings: { JOINTLY_DATA_DIR: variables['JOINTLY_DATA_DIR'] } },
    ];
    for (const { words, settings } of ways) {
      const args = words.slice(words.findLastIndex((word) => word.endsWith('jointly')) + 1);
      const filledArgs = args.map((word) => word.replace('<directory>', variables['JOINTLY_DATA_DIR']!));
      const command = [...asNobody, process.execPath, join(process.cwd(), bin.jointly), ...filledArgs];
      expect(spawnSync('setpriv', command, { cwd: '/', env: { ...env, ...settings }, encoding: 'utf8' })).toMatchObject(
        {
          status: 0,
          stdout: expect.stringContaining('The upgrade is prepared.'),
        },
      );
    }
  });

  await step('the command finds its data, and leaves no file of root', () => {
    expect(jointly('store', 'verify').stdout).toContain('unchanged');
    const files = readdirSync(home, { recursive: true, encoding: 'utf8' });
    expect(files.filter((file) => statSync(join(home, file), { throwIfNoEntry: false })?.uid === 0)).toEqual([]);
  });

  service.kill('SIGTERM');
  expect(await ended).toEqual([0, null]);
});
