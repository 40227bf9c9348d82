import { randomBytes } from 'node:crypto';
import { readFileSync, statSync } from 'node:fs';
import { NamedError } from '@jointly/kernel';
import { makeOnce } from './durable-file';

export const masterKeyBytes = 32;

/** The master key is unusable: unreadable, of the wrong length, or readable by other users. */
export class UnusableMasterKey extends NamedError {
  constructor(path: string, reason: string) {
    super(`The master key ${path} can't be used: ${reason}.`);
  }
}

/**
 * Reads the installation's master key from its file: 32 bytes as base64url text. All secrets depend on it. It belongs
 * in the operator's safe, never in a backup of the log.
 * @throws UnusableMasterKey
 */
export function readMasterKey(path: string): Buffer {
  const mode = statSync(path).mode & 0o777;
  const isOpenToOthers = (mode & 0o077) !== 0;
  // On Windows, access lists decide who may read a file, and every file has a mode that is open to all.
  if (process.platform !== 'win32' && isOpenToOthers)
    throw new UnusableMasterKey(path, `others may read it (mode ${mode.toString(8)}); run chmod 600 on it`);
  return parseMasterKey(path, readFileSync(path, 'utf8'));
}

/** Creates the key file. An existing one is left unchanged. */
export const createMasterKey = (path: string): void =>
  makeOnce(path, `${randomBytes(masterKeyBytes).toString('base64url')}\n`);

function parseMasterKey(path: string, text: string): Buffer {
  const key = Buffer.from(text.trim(), 'base64url');
  if (key.length !== masterKeyBytes)
    throw new UnusableMasterKey(path, `it has ${key.length} bytes, not ${masterKeyBytes} as base64url text`);
  return key;
}
