import { spawn } from 'node:child_process';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import type { Readable } from 'node:stream';
import { orThrow } from '@jointly/kernel';
import { Failure } from '@jointly/terminal';

const serverScript = join(__dirname, '../../api/src/main.js');
/** More space for young objects makes the server collect garbage less often. `npm start` passes the same option. */
const memoryOptions = ['--max-semi-space-size=32'];

/** A server that ends with this process. */
export interface ServerProcess {
  /** Resolves when the server listens. If it ends before that, it has printed the reason, and this rejects. */
  readonly url: Promise<string>;
  /** Resolves when the server has ended, by itself or by `stop`. */
  readonly ended: Promise<void>;
  stop(): Promise<void>;
}

/** Starts the API in a child process, with `settings` as environment variables. */
export function startServer(settings: Readonly<Record<string, string>>): ServerProcess {
  const child = spawn(process.execPath, [...memoryOptions, serverScript], {
    env: { ...withoutJointlySettings(process.env), JOINTLY_SETUP_LINK: 'off', ...settings },
    // The server stops when the channel `ipc` closes, even if this process is killed.
    stdio: ['ignore', 'pipe', 'inherit', 'ipc'],
  });
  const ended = new Promise<void>((resolve) => child.once('exit', () => resolve()));
  const stop = (): Promise<void> => {
    // Its data is thrown away, and Windows leaves a program only seconds after its terminal has closed.
    child.kill('SIGKILL');
    return ended;
  };
  process.prependOnceListener('exit', () => void stop());
  const address = readAddress(orThrow(child.stdout ?? undefined, 'the output of the server'));
  const failure = ended.then(() => Promise.reject(new Failure('The server did not start.')));
  return { url: Promise.race([address, failure]), ended, stop };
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
