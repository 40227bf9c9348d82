// `npm run deploy` and `npm run fetch-backups`, with real data and backups, on a server in a folder.
import { spawnSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { readdirSync, readFileSync, rmSync } from 'node:fs';
import { resolve } from 'node:path';
import { describeLog, findBackup, newSecret, verifyBackup } from '@jointly/backup';
import { version } from '@jointly/version';
import { readDomain } from '../../apps/cli/src/deploy/arguments';
import { itWith } from '../storage/faults/real-faults';
import { freshDirectory, SpawnedServer } from '../support/harness/spawned-server';
import { afterTest, step } from '../support/harness/story';
import { domain, FakeServer, firstInstall, serverInUse, settingsPath } from './fake-server';

const onLinux = (title: string, test: () => Promise<void>) => itWith(['the tools of Linux'], title, test);

function run(
  server: FakeServer,
  program: string,
  args: readonly string[],
  { input = '', ...settings }: Record<string, string | undefined> = {},
) {
  const env = { ...server.env, HOME: server.path('home'), ...settings };
  const command = [resolve(`dist/apps/cli/src/${program}.js`), ...args];
  const { status, stdout, stderr } = spawnSync(process.execPath, command, { env, input, encoding: 'utf8' });
  return { status, output: (stdout + stderr).replaceAll(server.root, '') };
}

const deploy = (server: FakeServer, args: readonly string[], settings = {}) =>
  run(server, 'deploy/main', ['--package', server.pack('first'), ...args], settings);

const refusal = (message: RegExp) => ({ status: 1, output: expect.stringMatching(message) });

async function openBroughtData(server: FakeServer) {
  const backup = await findBackup(server.path('state/data'), undefined, '');
  return verifyBackup({ ...backup, secret: server.read('state/secret')!.trim(), version });
}

it.each(['books.reop.test', ' HTTPS://Books.Reop.test/ ', 'books.reop.test.'])(
  'A domain can be typed as "%s"',
  (text) => {
    expect(readDomain(text)).toBe(domain);
  },
);

it.each(['192.0.2.7', 'localhost', 'reop.test/books', 'reop.test:8443', 'a b.test', 'jointly.example.org'])(
  '"%s" is refused as a domain',
  (text) => {
    expect(() => readDomain(text)).toThrow(/domain name/);
  },
);

onLinux('A server that can’t be reached or used gives one message, and stays unchanged', async () => {
  const cases: [string, Record<string, string>, RegExp][] = [
    ['root@reop', { 'ssh-error': 'ssh: connect to host reop port 22: Connection refused' }, /does not answer/],
    ['root@reop', { 'ssh-error': 'root@reop: Permission denied (publickey).' }, /--identity/],
    ['root@reop', { 'ssh-error': '@@@\nWARNING: REMOTE HOST IDENTIFICATION HAS CHANGED!\n@@@' }, /ssh-keygen -R/],
    ['root@reop', { 'only-says': '' }, /such as ubuntu or admin/],
    ['ada@reop', { user: '1000', 'sudo-error': 'ada is not in the sudoers file.' }, /as in root@reop/],
    ['root@reop', { dns: '192.0.2.8 STREAM' }, /this server has 10.0.0.7 192.0.2.7/],
  ];
  for (const [login, state, message] of cases) {
    const server = new FakeServer();
    for (const [name, content] of Object.entries(state)) server.write(`state/${name}`, content);
    const { status, output } = deploy(server, [login, ...firstInstall]);
    expect([status, output.trim().split('\n')]).toEqual([1, [`Checking ${login}`, expect.stringMatching(message)]]);
    expect(server.takeChanges()).toEqual([]);
  }
});

onLinux('Mistakes in the command are refused before any connection', async () => {
  const server = new FakeServer();
  const { publicKey: realKey } = await newSecret();
  const mistypedKey = realKey.replace(/.$/, (last) => (last === 'q' ? 'p' : 'q'));
  expect(deploy(server, ['root@203.0.113.7'])).toEqual(refusal(/only the manual’s example/));
  expect(deploy(server, ['root@reop', '--backup-key', mistypedKey])).toEqual(refusal(/wrong character/));
  expect(deploy(server, ['root@reop', '--replace'])).toEqual(refusal(/belongs to --restore/));
  expect(deploy(server, ['root@reop'], { npm_config_with_data: 'true' })).toEqual(refusal(/did not pass --with-data/));
  const withoutData = { JOINTLY_DATA_DIR: server.path('none') };
  expect(deploy(server, ['root@reop', '--with-data'], withoutData)).toEqual(refusal(/no association/));
  expect(server.read('state/command-lines')).toBeUndefined();
});

itWith(
  ['the tools of Linux', 'script'],
  'The key for backups is stored only once its secret is confirmed',
  async () => {
    const server = new FakeServer();
    const kept = await newSecret();
    const command = `${process.execPath} dist/apps/cli/src/deploy/main.js root@reop --domain ${domain} --package ${server.pack('first')}`;
    const typeInTerminal = (text: string) => {
      const inTerminal = `ROOT=${server.root} PATH=${server.env.PATH} ${command}`;
      // The answer is typed again and again, since the question may not have come yet.
      const typing = `while sleep 0.6; do echo ${text} || exit; done | script -qec '${inTerminal}' /dev/null`;
      return spawnSync('sh', ['-c', typing], { encoding: 'utf8' });
    };
    expect(deploy(server, ['root@reop', '--domain', domain]).output).toMatch(/only in a terminal/);
    expect(typeInTerminal('yes').stdout).toMatch(/AGE-SECRET-KEY-1\w{58}[^]+was not confirmed/);
    expect(server.takeChanges()).toEqual([]);
    expect(typeInTerminal(kept.secret).status).toBe(0);
    expect(server.read(settingsPath)).toContain(kept.publicKey);
    expect(server.read('state/command-lines')).not.toContain('AGE-SECRET');
  },
);

onLinux('The data of a laptop moves to a server, and a backup brings it back to another one', async () => {
  const laptop = await SpawnedServer.start(freshDirectory(), { JOINTLY_CLOCK: 'wall' });
  afterTest(() => laptop.discard());
  const people = '--coordinator Almaz --subject almaz --treasurer Bekele --treasurer-subject bekele';
  const founding = `association create reop --name Reop --currency ETB --time-zone UTC ${people}`.split(' ');
  const server = new FakeServer();
  const keys = await newSecret();
  const settings = { JOINTLY_DATA_DIR: laptop.directory, JOINTLY_BACKUP_PUBLIC_KEY: keys.publicKey };
  const move = () =>
    deploy(server, ['ada@reop', '--domain', domain, '--backup-key', keys.publicKey, '--with-data'], settings);
  server.write('state/user', '1000');
  expect(run(server, 'main', founding, settings).status).toBe(0);

  await step('it does not move while it runs', async () => {
    expect(move()).toEqual(refusal(/still runs on this computer/));
    await laptop.stop();
  });

  await step('a transfer that breaks off changes nothing on the server', () => {
    server.write('state/cut-at', '9000');
    expect(move()).toEqual(refusal(/connection to ada@reop broke.*Run the same command again/));
    expect([server.takeChanges(), server.describe().temporary]).toEqual([[], []]);
    rmSync(server.path('state/cut-at'));
  });

  await step('a move whose end was not seen is finished, without a second restore', () => {
    server.write('state/failure', 'failure  Public address');
    expect(move()).toEqual({ status: 1, output: expect.not.stringContaining('After a restore') });
    rmSync(server.path('state/failure'));
    server.takeChanges();
    expect(move()).toEqual({
      status: 0,
      output: expect.stringMatching(/code-of-reop\/1[^]+code-of-reop\/2[^]+-- ada@reop/),
    });
    expect(server.takeChanges()).not.toContain('restore by first');
  });

  await step('the server got all of it, and no secret was in a command line', async () => {
    expect((await openBroughtData(server)).manifest.events).toBeGreaterThan(10);
    expect(server.read('state/command-lines')).not.toContain('AGE-SECRET');
  });

  await step('the log notes no restore, which would suspend programs and begin a new series of invoices', async () => {
    const onServer = { JOINTLY_DATA_DIR: server.path('moved'), input: server.read('state/secret') };
    const options = server.read('state/restore-options')!.trim().split(' ');
    expect(run(server, 'main', ['backup', 'restore', server.path('state/data'), ...options], onServer).status).toBe(0);
    const started = await SpawnedServer.start(server.path('moved'), { JOINTLY_CLOCK: 'wall' });
    await started.stop();
    expect(describeLog(server.path('moved'))).toEqual(describeLog(laptop.directory));
  });

  await step('the laptop’s copy neither starts nor moves again', () => {
    const started = run(server, '../../api/src/main', [], { ...settings, JOINTLY_PORT: '0' });
    expect(started).toEqual(refusal(/^This data has moved to https:\/\/books.reop.test.*moved.txt/m));
    expect(move()).toEqual(refusal(/leave out --with-data/));
  });

  await step('a backup is restored only with its own secret, which then stays in use', async () => {
    const other = new FakeServer();
    run(server, 'main', ['backup', 'create', other.path('copies')], settings);
    const args = ['root@reop', '--domain', domain, '--restore', 'copies'];
    const restore = (input: string) => deploy(other, args, { input, INIT_CWD: other.root });
    expect(restore((await newSecret()).secret)).toEqual(refusal(/does not open the backup/));
    const renamed = 'copies/jointly-2999-01-01T020000Z-3fa9c2d1.tar.gz (1).age';
    other.write(renamed, '');
    expect(restore(keys.secret)).toEqual(refusal(/seems to be the newest backup/));
    rmSync(other.path(renamed));
    expect(other.read('state/command-lines')).toBeUndefined();
    expect(restore(keys.secret).status).toBe(0);
    expect(other.read(settingsPath)).toContain(keys.publicKey);
    expect((await openBroughtData(other)).manifest.events).toBe((await openBroughtData(server)).manifest.events);
  });
});

onLinux('The newest backups are fetched whole, and none is deleted', async () => {
  const server = serverInUse();
  const fetchBackups = () => run(server, 'deploy/fetch-backups', ['root@reop']);
  const listCopies = () => readdirSync(server.path('home/jointly-backups'));
  const nameAt = (daysAgo: number) =>
    `jointly-${new Date(Date.now() - daysAgo * 86_400_000).toISOString().replaceAll(/:|\.\d+/g, '')}-3fa9c2d1.tar.gz.age`;
  const [oldest = '', first = '', second = '', third = '', newest = ''] = [6, 5, 4, 3, 0].map(nameAt);
  const content = randomBytes(200_000);
  expect(fetchBackups()).toEqual(refusal(/has no backup yet/));

  for (const name of [oldest, first, second, third, `${newest}.partial`])
    server.write(`var/backups/jointly/${name}`, content);
  server.write('state/cut-answer-at', '300000');
  expect([fetchBackups(), listCopies()]).toEqual([refusal(/connection to root@reop broke/), [first]]);
  rmSync(server.path('state/cut-answer-at'));
  expect(fetchBackups()).toEqual(refusal(/has made no backup since/));

  server.write(`var/backups/jointly/${newest}`, content);
  expect(fetchBackups().output.match(/Fetched \S+/g)).toEqual([`Fetched ${newest}`]);
  expect([fetchBackups().status, listCopies()]).toEqual([0, [first, second, third, newest]]);
  expect(readFileSync(server.path(`home/jointly-backups/${second}`)).equals(content)).toBe(true);

  server.write(settingsPath, 'JOINTLY_BACKUP_TO=https://id:password@s3.test/backups');
  expect(fetchBackups()).toEqual(refusal(/^jointly: This server keeps its backups in a bucket[^@]+$/));
});
