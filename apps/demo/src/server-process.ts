import { spawn } from 'node:child_process';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import type { Readable } from 'node:stream';
import { Failure } from '@jointly/terminal';

const serverScript = join(__dirname, '../../api/src/main.js');
/** More space for young objects makes the server collect garbage less often. `npm start` passes the same option. */
const memoryOptions = ['--max-semi-space-size=32'];

/** A server that ends with this process. */
export interface ServerProcess {
  readonly url: string;
  /** Resolves when the server has ended, by itself or by `stop`. */
  readonly ended: Promise<void>;
  stop(): void;
}

/**
 * Starts the API in a child process, with `settings` as environment variables, and waits until it listens.
 * @throws Failure if the server ends before it listens; it has then printed the reason on standard error
 */
export async function startServer(settings: Readonly<Record<string, string>>): Promise<ServerProcess> {
  const child = spawn(process.execPath, [...memoryOptions, serverScript], {
    env: { ...withoutJointlySettings(process.env), ...settings },
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  const ended = new Promise<void>((resolve) => child.once('exit', () => resolve()));
  process.once('exit', () => child.kill());
  const url = await Promise.race([readAddress(child.stdout), ended]);
  if (url === undefined) throw new Failure('The server did not start.');
  return { url, ended, stop: () => child.kill() };
}

/**
 * The environment without the settings of the person's own installation, so that the demonstration does not use its log
 * and keys.
 */
const withoutJointlySettings = (environment: NodeJS.ProcessEnv): NodeJS.ProcessEnv =>
  Object.fromEntries(Object.entries(environment).filter(([name]) => !name.startsWith('JOINTLY_')));

/** Reads the server's address from its output. All other lines are its log, and go to standard error. */
function readAddress(output: Readable): Promise<string> {
  return new Promise((resolve) => {
    createInterface({ input: output }).on('line', (line) => {
      if (line.startsWith('{"listening":')) resolve((JSON.parse(line) as { listening: string }).listening);
      else process.stderr.write(`${line}\n`);
    });
  });
}

/** Returns the preferred port if it is free. Otherwise it returns 0, which lets the system choose a port. */
export const choosePort = (preferred: number): Promise<number> =>
  new Promise((resolve) => {
    const probe = createServer();
    probe.once('error', () => resolve(0));
    probe.listen(preferred, '127.0.0.1', () => probe.close(() => resolve(preferred)));
  });
