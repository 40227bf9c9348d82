import { spawnSync } from 'node:child_process';
import { readdirSync, rmSync } from 'node:fs';
import { isLongRun } from '../support/harness/long-run';
import { describeOnLinux, FakeServer, firstInstall, serverInUse } from './fake-server';

/**
 * The long run interrupts the installer before every change. CI does so before the first change by each program, and
 * before and after the changes that decide the job.
 */
function chooseChanges(changes: readonly string[], deciding: RegExp): [number, string][] {
  const programs = changes.map((change) => change.split(' ')[0]);
  const isInSample = (index: number) =>
    programs.indexOf(programs[index]) === index ||
    [changes[index - 1], changes[index]].some((change) => deciding.test(change ?? ''));
  return [...changes.entries()].filter(([index]) => isLongRun || isInSample(index));
}

const switchOfProgram = /^mv \/opt\//;
const restoreOfData = /^restore/;

describeOnLinux('The installer can be repeated after an interruption at any step of', () => {
  function withBackup(server: FakeServer): string[] {
    server.write('backup.age', 'a backup');
    return ['--restore', server.path('backup.age')];
  }
  function emptyServerInUse(): FakeServer {
    const server = serverInUse();
    rmSync(server.path('state/data'));
    return server;
  }
  const jobs: [string, () => FakeServer, (server: FakeServer) => string[], RegExp][] = [
    [
      'a first install with data',
      () => new FakeServer(),
      (server) => [...firstInstall, ...withBackup(server), '--move'],
      /^restore|^mv \/opt\/|restart caddy/,
    ],
    ['an upgrade', serverInUse, () => [], switchOfProgram],
    ['a restore on a running server without data', emptyServerInUse, withBackup, restoreOfData],
  ];

  it.each(jobs)('%s', (_title, createServer, listArguments, deciding) => {
    const run = (server: FakeServer, fault = {}) =>
      server.install(listArguments(server), { build: 'second', input: 'the secret', ...fault });
    const undisturbed = createServer();
    expect(run(undisturbed).status).toBe(0);
    for (const [index, change] of chooseChanges(undisturbed.takeChanges(), deciding)) {
      const server = createServer();
      expect([change, run(server, { KILL_AT: String(index + 1) }).status]).not.toEqual([change, 0]);
      expect([change, run(server)]).toEqual([change, expect.objectContaining({ status: 0 })]);
      expect([change, server.describe()]).toEqual([change, undisturbed.describe()]);
    }
  });

  it('an upgrade on a disk that gets full, and Jointly serves meanwhile', () => {
    const undisturbed = serverInUse();
    undisturbed.install([], { build: 'second' });
    for (const [index, change] of chooseChanges(undisturbed.takeChanges(), switchOfProgram)) {
      const server = serverInUse();
      const fault = { FAIL_AT: String(index + 1), FAILURE: 'No space left on device' };
      const { status, output } = server.install([], { build: 'second', ...fault });
      const programs = readdirSync(server.path('opt'));
      expect([change, status, programs.includes('jointly.new')]).toEqual([change, 1, false]);
      expect([change, output]).toEqual([change, expect.stringMatching(/No space left|disk is full/)]);
      const hasSwitched = programs.includes('jointly.before');
      expect([change, server.read('state/serving')]).toEqual([change, hasSwitched ? 'second' : 'first']);
      expect(output.includes('To go back')).toBe(hasSwitched);
    }
  });
});

describeOnLinux('If the connection breaks', () => {
  function runInShell(server: FakeServer, write: (installer: string) => string): string {
    const installer = `bash ${server.path('installer/install.sh')} --package ${server.pack('second')}`;
    return spawnSync('sh', ['-c', write(installer)], { env: server.env, encoding: 'utf8' }).stdout;
  }

  it('the installer finishes its work, although nobody reads its output', () => {
    const server = serverInUse();
    runInShell(server, (installer) => `${installer} | true`);
    expect(server.read('state/serving')).toBe('second');
  });

  it('the next run waits for the one that goes on', () => {
    const server = serverInUse();
    // The shell holds the lock in place of the first run. It gives it up once the next run has said that it waits.
    const lock = `exec 8>${server.path('run/jointly-install.lock')}; flock 8`;
    const release = `read -r line; echo "$line"; cat ${server.path('state/serving')}; flock -u 8; cat >/dev/null`;
    const output = runInShell(server, (installer) => `${lock}; ${installer} 8>&- | { ${release}; }`);
    expect([output, server.read('state/serving')]).toEqual([
      expect.stringMatching(/still running.*\nfirst$/),
      'second',
    ]);
  });
});
