// Copies the keys so that they fit a copy of the log, although the server makes and destroys keys meanwhile.
import { existsSync, mkdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { copyDatabase } from '@jointly/event-store';
import { openStore, WrongMasterKey } from '@jointly/privacy';
import { BackupFailed } from './failure';
import type { InstallationPlaces } from './settings';

/**
 * Copies the keys to the folder `to`, runs `copyLog`, and then adds the keys that were made meanwhile. A key is made
 * before its first event, and destroyed after the event of its erasure. So the copied log finds every key that it
 * needs.
 * @returns the master key, from the settings or from its file. The backup includes it, so that a restore needs only
 * the backup's secret.
 */
export async function copyKeysAround(
  copyLog: () => Promise<void>,
  places: InstallationPlaces,
  to: string,
): Promise<Buffer> {
  const laterCopy = `${to}-later`;
  await copyKeys(places.dataDir, to);
  const masterKey = findMasterKey(places, to);
  await copyLog();
  await copyKeys(places.dataDir, laterCopy);
  addNewKeys(laterCopy, to, masterKey);
  rmSync(laterCopy, { recursive: true });
  return masterKey;
}

async function copyKeys(dataDir: string, to: string): Promise<void> {
  mkdirSync(to, { mode: 0o700 });
  await copyDatabase(join(dataDir, 'keys', 'keys.db'), join(to, 'keys.db'));
}

function addNewKeys(from: string, to: string, masterKey: Buffer): void {
  const source = openStore(from, masterKey);
  const records = source.records();
  source.close();
  const target = openStore(to, masterKey);
  try {
    target.take(records.filter(({ id }) => !target.has(id)));
  } finally {
    target.close();
  }
}

function findMasterKey({ dataDir, masterKey }: InstallationPlaces, copy: string): Buffer {
  const from = join(dataDir, 'keys');
  // After an interrupted change of the master key there are two files, and one of them is valid.
  const files = ['master.key', 'master.key.next'].map((name) => join(from, name)).filter((path) => existsSync(path));
  const texts = masterKey ? [masterKey] : files.map((path) => readFileSync(path, 'utf8'));
  const validKey = texts.map((text) => Buffer.from(text.trim(), 'base64')).find((key) => canOpen(copy, key));
  if (validKey) return validKey;
  const reason = texts.length > 0 ? `The master key does not open ${from}.` : `There is no master key in ${from}.`;
  throw new BackupFailed(`${reason} Run this with the settings of the server, such as JOINTLY_MASTER_KEY.`);
}

function canOpen(keyDirectory: string, masterKey: Buffer): boolean {
  try {
    openStore(keyDirectory, masterKey).close();
    return true;
  } catch (error) {
    if (error instanceof WrongMasterKey) return false;
    throw error;
  }
}
