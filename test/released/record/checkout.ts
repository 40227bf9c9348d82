import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { caughtUp } from '../../support/harness/caught-up';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { serverSettings, type Release } from '../release';

/** A clone with installed packages. Only its own server and command line write what is recorded. */
export class Checkout {
  private readonly folder: string;

  constructor(folder: string) {
    this.folder = resolve(folder);
  }

  get version(): Release {
    return (JSON.parse(this.read('package.json')) as { version: Release }).version;
  }

  get commit(): string {
    return this.run('git', ['rev-parse', 'HEAD']).slice(0, 8);
  }

  read(file: string): string {
    return readFileSync(join(this.folder, file), 'utf8');
  }

  /** Returns a line for each file that is changed or new. */
  listUncommittedFiles(): string {
    return this.run('git', ['status', '--porcelain']).trimEnd();
  }

  build(): void {
    this.run(process.execPath, ['scripts/build.mjs']);
  }

  /** The commands that can wait for a second person. The schema says that only in words. */
  listWaitingCommands(): string[] {
    const commands = "require('./dist/libs/domain/src').allCommands.filter(({ steps }) => steps)";
    return this.run(process.execPath, ['-p', `${commands}.map(({ type }) => type).join()`])
      .trim()
      .split(',')
      .sort();
  }

  /** Runs a command of `jointly` on a data directory, and returns what it prints. */
  jointly(directory: string, args: readonly string[], settings: Record<string, string> = {}): string {
    const command = ['dist/apps/cli/src/main.js', ...args];
    return this.run(process.execPath, command, { JOINTLY_DATA_DIR: directory, ...settings });
  }

  /** Starts the server on a data directory with its clock at this time, and stops it after `use`. */
  async serve<Result>(directory: string, clock: string, use: (server: SpawnedServer) => Promise<Result>) {
    const inFolder = ['sh', '-c', 'cd "$0" && exec "$@"', this.folder];
    const server = await SpawnedServer.start(directory, serverSettings(clock), inFolder);
    try {
      await caughtUp(server);
      return await use(server);
    } finally {
      await server.stop();
    }
  }

  private run(program: string, args: readonly string[], settings: Record<string, string> = {}): string {
    const env = { PATH: process.env['PATH'], HOME: process.env['HOME'], ...settings };
    return execFileSync(program, args, { cwd: this.folder, env, encoding: 'utf8', stdio: 'pipe' });
  }
}
