// The directory with the keys of an installation.
import { chmodSync, existsSync, mkdirSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { syncDirectory } from './durable-file';
import { createMasterKey, masterKeyBytes, readMasterKey, UnusableMasterKey } from './master-key';
import { deriveKey, deriveSecrets, type Secrets } from './secrets';
import { SqliteKeyStore, WrongMasterKey, type KeyStoreOptions } from './sqlite-key-store';

/** The secrets of an installation: the keys of all subjects, and the secrets that are derived from the log's secret. */
export interface Keys {
  readonly store: SqliteKeyStore;
  readonly secrets: Secrets;
  /** Whether nothing has been sealed yet, as for a log that is still to be created. */
  readonly unused: boolean;
  /** Resolves when every server on the log can find what was changed here. */
  settled(): Promise<void>;
}

export const keyDatabasePath = (directory: string): string => join(directory, 'keys.db');
export const masterKeyPath = (directory: string): string => join(directory, 'master.key');
const nextMasterKeyPath = (directory: string): string => join(directory, 'master.key.next');

/**
 * Opens the key directory, or creates it at the first start. The master key comes from the settings, or from the file
 * `master.key` in the directory, which is created with it.
 * @param logSecret for a new log whose ids must be the same each time it is created
 * @throws UnusableMasterKey, WrongMasterKey
 */
export function openKeys(directory: string, masterKey?: Uint8Array, logSecret?: Uint8Array): Keys {
  mkdirSync(directory, { recursive: true, mode: 0o700 });
  chmodSync(directory, 0o700);
  const storeOptions = logSecret ? { logSecret } : {};
  const store = openStore(directory, masterKey ?? readOrCreateMasterKey(directory), storeOptions);
  // Changes in this directory can be found at once, so `settled` has nothing to wait for.
  return { store, secrets: deriveSecrets(store.logSecret), unused: store.isEmpty, settled: () => Promise.resolve() };
}

/**
 * Replaces the master key while no server uses the keys, and wraps everything with the new one. If the key comes from
 * the settings, the caller passes the new one; otherwise `master.key` is written again. After an interruption at any
 * moment one of the two keys is valid, and the next start finds out which.
 * @throws KeysInUse, UnusableMasterKey, WrongMasterKey
 */
export function rotateMasterKey(
  directory: string,
  keysFromSettings?: { readonly from: Uint8Array; readonly to: Uint8Array },
): void {
  // `alone` locks out all other processes until the store is closed.
  const store = openStore(directory, keysFromSettings?.from ?? readOrCreateMasterKey(directory), { alone: true });
  try {
    if (keysFromSettings) return store.rewrap(wrappingKey(keysFromSettings.to));
    createMasterKey(nextMasterKeyPath(directory));
    store.rewrap(wrappingKey(readMasterKey(nextMasterKeyPath(directory))));
    putNextInForce(directory);
  } finally {
    store.close();
  }
}

export const openStore = (directory: string, masterKey: Uint8Array, options?: KeyStoreOptions): SqliteKeyStore =>
  new SqliteKeyStore(keyDatabasePath(directory), wrappingKey(masterKey), options);

/** Derives from the master key the key that wraps (encrypts) all stored keys. */
export function wrappingKey(masterKey: Uint8Array) {
  if (masterKey.length !== masterKeyBytes)
    throw new UnusableMasterKey('given in the settings', `it has ${masterKey.length} bytes, not ${masterKeyBytes}`);
  return deriveKey(masterKey, 'key-wrapping');
}

/** Reads the master key of a key directory, or creates it with the directory. @throws UnusableMasterKey */
export function readOrCreateMasterKey(directory: string): Buffer {
  const path = masterKeyPath(directory);
  if (existsSync(nextMasterKeyPath(directory))) finishRotation(directory);
  // Creating a new master key beside an existing store would hide the mistake and lose everything that was sealed.
  if (existsSync(keyDatabasePath(directory)) && !existsSync(path))
    throw new UnusableMasterKey(
      path,
      'it is missing while keys.db is there; put it back from the safe, or set JOINTLY_MASTER_KEY if the server has it in its settings',
    );
  // An existing key is left unchanged.
  createMasterKey(path);
  return readMasterKey(path);
}

/** Completes an interrupted rotation: the key that opens the store is the valid one. */
function finishRotation(directory: string): void {
  try {
    openStore(directory, readMasterKey(nextMasterKeyPath(directory)), { alone: true }).close();
  } catch (error) {
    if (!(error instanceof WrongMasterKey)) throw error;
    return rmSync(nextMasterKeyPath(directory));
  }
  putNextInForce(directory);
}

function putNextInForce(directory: string): void {
  renameSync(nextMasterKeyPath(directory), masterKeyPath(directory));
  syncDirectory(directory);
}
