import { spawnSync } from 'node:child_process';
import { closeSync, existsSync, mkdirSync, openSync, rmSync, statfsSync, writeFileSync, writeSync } from 'node:fs';
import { join } from 'node:path';
import { openDatabase } from '@jointly/sqlite';
import { reportMissing } from '../../support/harness/missing';

// Causes real faults, such as a full disk, and skips tests whose tools this machine lacks. The tools come from Debian's
// packages strace, mount and libfaketime, and from the package seaweedfs of conda-forge.

const works = (command: string, ...args: string[]): boolean => spawnSync(command, args).status === 0;

export const fakeTimeLibrary = `/usr/lib/${process.arch === 'arm64' ? 'aarch64' : 'x86_64'}-linux-gnu/faketime/libfaketimeMT.so.1`;

/** The options with which root lets `setpriv` run a command as a user without rights. */
export const asNobody = ['--reuid=nobody', '--regid=nogroup', '--init-groups'];

const availabilityChecks = {
  script: () => works('script', '-qec', 'true', '/dev/null'),
  strace: () => works('strace', '-f', '--seccomp-bpf', '-e', 'trace=none', 'true'),
  'a mounted tmpfs': () => works('unshare', '-m', 'mount', '-t', 'tmpfs', 'tmpfs', '/mnt'),
  'a namespace of processes': () => works('unshare', '--pid', '--fork', 'true'),
  seaweedfs: () => works('weed', 'version'),
  hledger: () => works('hledger', '--version'),
  nginx: () => works('nginx', '-v') || works('/usr/sbin/nginx', '-v'),
  caddy: () => works('caddy', 'version'),
  actionlint: () => works('actionlint', '-version'),
  shellcheck: () => works('shellcheck', '--version'),
  'the tools of Linux': () => works('flock', '--version') && works('sed', '--version'),
  'docker-compose': () => works('docker-compose', 'version'),
  'systemd-analyze': () => works('systemd-analyze', '--version'),
  'a second user': () => works('setpriv', ...asNobody, process.execPath, '--check', 'scripts/build.mjs'),
  libfaketime: () => existsSync(fakeTimeLibrary),
};

/** Whether this machine has all that is needed. If not, it prints what is skipped, or fails in CI. */
export function machineHas(needed: readonly (keyof typeof availabilityChecks)[], skipped: string): boolean {
  const missing = needed.filter((tool) => !availabilityChecks[tool]());
  for (const tool of missing) reportMissing(tool, skipped);
  return missing.length === 0;
}

/** A test of a real fault. Where this machine can't make it, the test is skipped and says so. */
export function itWith(
  needed: readonly (keyof typeof availabilityChecks)[],
  title: string,
  test: () => Promise<void>,
): void {
  // oxlint-disable-next-line jointly/no-silenced-test -- a machine without the tool can't make the fault, and has just said so
  (machineHas(needed, title) ? it : it.skip)(title, test);
}

/** A disk of its own, small enough to be full at once. */
export class SmallDisk {
  constructor(
    readonly path: string,
    megabytes: number,
  ) {
    mkdirSync(path, { recursive: true });
    spawnSync('mount', ['-t', 'tmpfs', '-o', `size=${megabytes}m`, 'tmpfs', path]);
  }

  fill(): void {
    const { bavail, bsize } = statfsSync(this.path);
    try {
      writeFileSync(join(this.path, 'filler'), Buffer.alloc(bavail * bsize));
    } catch (error) {
      // The server has written meanwhile, so the disk was full a little earlier.
      if ((error as NodeJS.ErrnoException).code !== 'ENOSPC') throw error;
    }
  }

  free(): void {
    rmSync(join(this.path, 'filler'));
  }

  makeReadOnly(): void {
    spawnSync('mount', ['-o', 'remount,ro', this.path]);
  }

  makeWritable(): void {
    spawnSync('mount', ['-o', 'remount,rw', this.path]);
  }

  remove(): void {
    spawnSync('umount', ['-l', this.path]);
  }
}

/** Loses the first page of a table, as a bad disk does. The file keeps its place and its length. */
export function damagePage(path: string, table: string): void {
  const database = openDatabase(path, { readonly: true });
  const size = database.pragma('page_size', { simple: true }) as number;
  const find = database.prepare<[string], number>('SELECT rootpage FROM sqlite_schema WHERE name = ?').pluck();
  const page = find.get(table);
  database.close();
  if (page === undefined) throw new Error(`${path} has no table ${table}.`);
  const file = openSync(path, 'r+');
  writeSync(file, Buffer.alloc(size, 'lost'), 0, size, (page - 1) * size);
  closeSync(file);
}

/**
 * A command prefix under which a process is told that `path` is on NFS. 0x6969 is the type number of that file system.
 */
export const networkDisk = (path: string): readonly string[] => [
  ...['strace', '-D', '-f', '-qq', '--seccomp-bpf', '-o', '/dev/null', '-P', path],
  ...['-e', 'trace=statfs', '-e', 'inject=statfs:poke_exit=@arg2=6969000000000000'],
];

/** A command prefix under which a thread's tenth sync of `file` fails with EIO. strace writes its trace to `report`. */
export const oneIoError = (file: string, report: string): readonly string[] => [
  ...['strace', '-D', '-f', '-qq', '--seccomp-bpf', '-o', report, '-P', file],
  ...['-e', 'trace=fsync,fdatasync', '-e', 'inject=fsync,fdatasync:error=EIO:when=10'],
];
