// A server in a folder. The installer's own scripts run on it, with their paths pointed at that folder, and with
// stand-in.sh in place of systemd, apt and Jointly.
import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { machineHas } from '../storage/faults/real-faults';
import { freshDirectory } from '../support/harness/spawned-server';
import { afterTest } from '../support/harness/story';
import { takeImage } from './folder-image';

// oxlint-disable-next-line jointly/no-silenced-test -- a machine without the tools has just said so
export const describeOnLinux = machineHas(['the tools of Linux'], 'The installer') ? describe : describe.skip;

export const domain = 'books.reop.test';
export const publicKey = 'age1etwzspzlce7htjcysfvnq42dg0wj8z6tthcu88zne2f76ee9rdsqh5j3jc';
export const firstInstall = ['--domain', domain, '--backup-key', publicKey];
export const settingsPath = 'etc/jointly/settings.env';

const standIns =
  `apt-get chgrp curl df dpkg dpkg-query getent hostname id install journalctl mv redirect redirected-bash
  setpriv sleep ss ssh sudo sync systemctl ufw uname useradd`.split(/\s+/);
const folders = 'bin etc/caddy etc/systemd/system opt run/systemd/system state usr/bin usr/local/bin var/log var/tmp';

export class FakeServer {
  readonly root = freshDirectory();
  /** It has no folder of `caddy`, which this machine may have. */
  readonly env = { ROOT: this.root, PATH: `${this.root}/bin:${this.root}/tools` };

  constructor() {
    afterTest(() => rmSync(this.root, { recursive: true }));
    for (const folder of [...folders.split(' '), 'tools']) mkdirSync(this.path(folder), { recursive: true });
    const standIn = resolve(__dirname, 'stand-in.sh');
    for (const link of [...standIns.map((name) => `bin/${name}`), 'usr/bin/node'])
      symlinkSync(standIn, this.path(link));
    for (const tool of findTools()) symlinkSync(tool, this.path(`tools/${tool.split('/').at(-1)}`));
    this.write('etc/os-release', 'PRETTY_NAME="Debian 12"\nID=debian\nVERSION_ID="12"\n');
    this.write('proc/meminfo', 'MemTotal: 980000 kB\nSwapTotal: 0 kB\n');
    this.write('state/dns', `10.0.0.7 STREAM ${domain}\n`);
    cpSync('scripts/server', this.path('installer'), { recursive: true });
    execFileSync(this.path('bin/redirect'), [this.path('installer')], { env: this.env });
  }

  path(name: string): string {
    return join(this.root, name);
  }

  read(name: string): string | undefined {
    return existsSync(this.path(name)) ? readFileSync(this.path(name), 'utf8').replaceAll(this.root, '') : undefined;
  }

  write(name: string, content: string | Buffer): void {
    mkdirSync(dirname(this.path(name)), { recursive: true });
    writeFileSync(this.path(name), content);
  }

  /** The changes that were made since the last call. */
  takeChanges(): string[] {
    const changes = this.read('state/changes')?.trim().split('\n') ?? [];
    rmSync(this.path('state/changes'), { force: true });
    return changes;
  }

  /** Makes a package whose program says that it is this build. @returns its path */
  pack(build: string, version = '0.8.0', files: Record<string, string> = {}): string {
    const content = { build, 'package.json': `{\n  "version": "${version}",\n}`, ...files };
    for (const [name, text] of Object.entries(content)) this.write(`packages/${build}/package/${name}`, text);
    const path = this.path(`packages/${build}.tgz`);
    if (!existsSync(path)) execFileSync('tar', ['-czf', path, '-C', this.path(`packages/${build}`), 'package']);
    return path;
  }

  /** Runs the installer in a process group of its own, which the stand-in can kill. */
  install(args: readonly string[], { build = 'first', input = '', ...env }: Record<string, string> = {}) {
    const command = ['--wait', 'bash', this.path('installer/install.sh'), '--package', this.pack(build), ...args];
    const options = { env: { ...this.env, ...env }, input, encoding: 'utf8' } as const;
    const { status, stdout, stderr } = spawnSync('setsid', command, options);
    return { status, output: (stdout + stderr).replaceAll(this.root, '') };
  }

  /** All that an operator or a member could notice. */
  describe() {
    const files = ['etc/caddy/Caddyfile', 'etc/systemd/system/jointly.service', 'usr/local/bin/jointly'];
    const names = [...files, 'state/serving', 'state/data', 'state/port-443', 'opt/jointly.before/build'];
    return {
      ...Object.fromEntries(names.map((name) => [name, this.read(name)])),
      settings: this.read(settingsPath)?.split('\n').sort(),
      programs: readdirSync(this.path('opt')),
      temporary: readdirSync(this.path('var/tmp')),
    };
  }
}

const tools =
  `awk basename bash cat chmod cmp comm cp cut dirname du echo find flock grep gzip head install ln md5sum mkdir mktemp mv
  rm sed setsid sh sha256sum sort tail tar tee test touch tr true wc xargs`.split(/\s+/);
let toolPaths: string[] | undefined;

/** The only real programs that the scripts can reach. */
function findTools(): string[] {
  toolPaths ??= execFileSync('bash', ['-c', `type -P ${tools.join(' ')}`], { encoding: 'utf8' })
    .trim()
    .split('\n');
  return toolPaths;
}

let copyServerInUse: ((root: string) => void) | undefined;

/**
 * A server that the installer has set up with the build "first", and on which an association was created. The installer
 * runs for the first such server, and the others are copies.
 */
export function serverInUse(): FakeServer {
  const server = new FakeServer();
  if (copyServerInUse) {
    copyServerInUse(server.root);
    return server;
  }
  expect(server.install(firstInstall)).toMatchObject({ status: 0 });
  server.write('state/data', 'what members entered');
  server.takeChanges();
  copyServerInUse = takeImage(server.root);
  return server;
}
