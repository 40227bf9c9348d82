import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { text } from 'node:stream/consumers';
import { openLocalIssuer, type LocalIssuer } from '@jointly/privacy';
import { serve, type Seed } from '../../../apps/api/src/serve';
import { readSettings } from '../../../apps/api/src/core/settings/settings';
import { keepLog } from '../jest/keep-log';
import { startOver } from './starting-over';
import { allowTrials, serversWithTrials } from './trials';

const { scripts } = JSON.parse(readFileSync('package.json', 'utf8')) as { scripts: { start: string } };
/** What `npm start` gives to node. */
const startArguments = scripts.start.split(' ').slice(1);

/** The options that save processor time in a run of Jest. Benches run without them. */
const nodeOptions = process.env['TEST_NODE_OPTIONS']?.split(' ') ?? [];

const defaultSettings = { JOINTLY_PORT: '0', JOINTLY_CLOCK: 'controlled', JOINTLY_LOG_LEVEL: 'warn' };

/** Holds a function to stop each server that this test file has started. */
const stops = new Set<() => unknown>();

// A test that fails may leave its server running, and Jest would wait for that server for ever.
if (typeof afterAll === 'function') afterAll(() => Promise.all([...stops].map((stop) => stop())));

/**
 * Starts a server as `npm start` does. It inherits no environment variable except PATH.
 * @param wrapperCommand a command with its arguments, which then runs node
 */
export const spawnServer = (
  settings: Record<string, string>,
  errors: 'inherit' | 'pipe' = 'inherit',
  wrapperCommand: readonly string[] = [],
) => {
  const [command, ...args] = [...wrapperCommand, process.execPath, ...nodeOptions, ...startArguments];
  const child = spawn(command!, args, {
    env: { PATH: process.env.PATH, ...defaultSettings, ...settings },
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  if (errors === 'inherit') child.stderr.on('data', keepLog);
  stops.add(() => child.kill('SIGKILL'));
  return child;
};

export const freshDirectory = (): string => mkdtempSync(join(tmpdir(), 'jointly-journey-'));

/** Starts a server that is expected to fail at its start, and returns its error output. */
export async function startFails(
  settings: Record<string, string>,
  wrapperCommand: readonly string[] = [],
): Promise<string> {
  const child = spawnServer(settings, 'pipe', wrapperCommand);
  child.stdout.on('data', (line) => {
    if (String(line).includes('"listening"')) child.kill('SIGKILL');
  });
  const [printed, [code]] = await Promise.all([text(child.stderr), once(child, 'exit')]);
  if (code !== 1) throw new Error('The server started.');
  return printed;
}

/** A running server. */
interface Running {
  readonly url: string;
  readonly pid: number;
  /** @returns the exit code of its process */
  stop(signal: 'SIGTERM' | 'SIGKILL'): Promise<number | null>;
}

async function startInOwnProcess(
  settings: Record<string, string>,
  wrapperCommand: readonly string[],
): Promise<Running> {
  const child = spawnServer(settings, 'inherit', wrapperCommand);
  const url = await new Promise<string>((resolve, reject) => {
    createInterface({ input: child.stdout }).on('line', (line) => {
      if (line.startsWith('{"listening":')) resolve((JSON.parse(line) as { listening: string }).listening);
      else keepLog(`${line}\n`);
    });
    child.once('exit', (code) => reject(new Error(`The server ended with ${code}.`)));
  });
  const stop = async (signal: 'SIGTERM' | 'SIGKILL'): Promise<number | null> => {
    if (child.exitCode !== null) return child.exitCode;
    const ended = new Promise<number | null>((done) => child.once('exit', done));
    child.kill(signal);
    return ended;
  };
  return { url, pid: child.pid!, stop };
}

/**
 * Lets every request wait for the read models and for what follows from a command, however busy the machine is. Otherwise,
 * a server answers after a second or two without them.
 */
const waitForAll: Seed = async ({ health }) => {
  const { projections, processes } = health['watched'];
  const waitFor = projections.waitFor.bind(projections);
  projections.waitFor = (names, position) => waitFor(names, position, 60_000);
  const { reached } = processes;
  processes.reached = (last) => reached(last, 60_000);
  return [];
};

async function startInThisProcess(settings: Record<string, string>): Promise<Running> {
  const serverSettings = readSettings({ ...defaultSettings, JOINTLY_LOG_LEVEL: 'error', ...settings });
  const server = await serve(serverSettings, async (installation) => [
    ...(await waitForAll(installation)),
    allowTrials(installation),
  ]);
  serversWithTrials.add(server.url);
  let closed: Promise<void> | undefined;
  const close = (): Promise<void> => {
    if (!closed) serversWithTrials.delete(server.url);
    // The simulation starts hundreds of servers, whose memory has to be freed.
    stops.delete(close);
    return (closed ??= server.close());
  };
  stops.add(close);
  const stop = async (signal: string): Promise<number> => {
    if (signal === 'SIGKILL') throw new Error('Only a server in a process of its own can be killed.');
    await close();
    return 0;
  };
  return { url: server.url, pid: process.pid, stop };
}

/** The server as it is shipped, on a data directory of its own. */
export class SpawnedServer {
  /** Further settings for every server that this test file starts. */
  static readonly settings: Record<string, string> = {};

  private ended: Promise<number | null> | undefined;

  private constructor(
    readonly directory: string,
    private readonly running: Running,
    private readonly issuer: LocalIssuer,
  ) {}

  /** Starts a server in the process of its test. */
  static async here(directory = freshDirectory(), settings: Record<string, string> = {}): Promise<SpawnedServer> {
    const running = await startInThisProcess({ JOINTLY_DATA_DIR: directory, ...SpawnedServer.settings, ...settings });
    return new SpawnedServer(directory, running, await openLocalIssuer(directory));
  }

  /**
   * Starts a server in a process of its own, which can be killed.
   * @param wrapperCommand a command with its arguments, which then runs node
   */
  static async start(
    directory = freshDirectory(),
    settings: Record<string, string> = {},
    wrapperCommand: readonly string[] = [],
  ): Promise<SpawnedServer> {
    const serverSettings = { JOINTLY_DATA_DIR: directory, ...SpawnedServer.settings, ...settings };
    return new SpawnedServer(
      directory,
      await startInOwnProcess(serverSettings, wrapperCommand),
      await openLocalIssuer(directory),
    );
  }

  get url(): string {
    return this.running.url;
  }

  get pid(): number {
    return this.running.pid;
  }

  /** Issues a bearer token for a login. By default, it is valid for longer than the longest test. */
  token(subject: string, seconds = 7_200): Promise<string> {
    return this.issuer.mint(subject, seconds);
  }

  stop(signal: 'SIGTERM' | 'SIGKILL' = 'SIGTERM'): Promise<number | null> {
    return (this.ended ??= this.running.stop(signal));
  }

  /**
   * Stops the server and deletes its data. Before that, its processes handle the whole log again, as after a restore.
   * @throws if the processes then add an event or fail
   */
  async discard(): Promise<void> {
    await this.stop();
    const added = existsSync(join(this.directory, 'log/log.db')) ? await startOver(this.directory) : [];
    rmSync(this.directory, { recursive: true, force: true });
    if (added.length > 0) throw new Error(`Processes that start over change the books: ${added.join(', ')}.`);
  }
}
