// Options that several commands have.
import { existsSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { Option, type Command } from 'commander';
import { Failure } from '@jointly/terminal';

/** The values of `dataDirectory` and `eventStoreUrl`. */
export interface LogOptions {
  readonly dataDir: string;
  readonly eventStoreUrl: string;
}

/** Removes empty settings, since the server also takes them as not set. */
export function removeEmptySettings(environment: NodeJS.ProcessEnv): void {
  for (const [name, value] of Object.entries(environment))
    if (name.startsWith('JOINTLY_') && value === '') delete environment[name];
}

/** The installation's data directory. The server reads the same setting. */
export const dataDirectory = (): Option =>
  new Option('--data-dir <directory>', 'the data directory of the installation')
    .env('JOINTLY_DATA_DIR')
    .default('./data');

/** The address of the log. The server reads the same setting. */
export const eventStoreUrl = (): Option =>
  new Option('--event-store-url <url>', 'where the log is: sqlite: or esdb://…')
    .env('JOINTLY_EVENT_STORE_URL')
    .default('sqlite:');

/** The directory of the log, or of the local copy of a log on a server. */
export const logDirectory = (dataDir: string, url: string): string =>
  join(dataDir, url === 'sqlite:' ? 'log' : 'log-copy');

export const keyDirectory = (dataDir: string): string => join(dataDir, 'keys');

/** The master key from the environment. If it is not set, the key is in the file `master.key` of the key directory. */
export function masterKeySetting(): Buffer | undefined {
  const { JOINTLY_MASTER_KEY: masterKey } = process.env;
  return masterKey ? Buffer.from(masterKey, 'base64') : undefined;
}

/** The address of the server. A command that has it also needs the hook `forgetDefaultUrl`. */
export const serverUrl = (): Option =>
  new Option('--url <address>', 'address of the running server; without it, the data directory is asked first')
    .env('JOINTLY_URL')
    .default(listeningAt(process.env));

/**
 * Removes the value of `--url` if it is only the default. The command then prefers the address that a running server
 * has noted in the data directory. An address that the user gave is kept.
 */
export function forgetDefaultUrl(command: Command): void {
  if (command.getOptionValueSource('url') === 'default') command.setOptionValue('url', undefined);
}

/**
 * The address that follows from JOINTLY_HOST and JOINTLY_PORT. A server that listens on every address is reached on
 * this machine's own.
 */
export function listeningAt(environment: Readonly<Record<string, string | undefined>>): string {
  const host = environment['JOINTLY_HOST'] || '127.0.0.1';
  const port = environment['JOINTLY_PORT'] || '4000';
  if (host === '0.0.0.0' || host === '::') return `http://127.0.0.1:${port}`;
  return `http://${host.includes(':') ? `[${host}]` : host}:${port}`;
}

/** @throws Failure if no server was ever started there, so that a mistyped path does not create an installation */
export function requireInstallation(directory: string): void {
  if (existsSync(directory) && statSync(directory).isDirectory()) return;
  throw new Failure(`There is no data directory ${directory}. Start the server once, or set --data-dir.`);
}
