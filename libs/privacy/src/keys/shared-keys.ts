// The keys of servers that share one log. Each server has a copy of the keys in its own directory. The servers exchange
// new and destroyed keys through records "beside the log": on the same EventStoreDB, but not in the log.
// Each key is stored wrapped (encrypted) by the master key, which a record names in `by`. One record holds the log's
// secret, from which the keyed hashes in the log are derived.
import { randomBytes } from 'node:crypto';
import { existsSync, mkdirSync } from 'node:fs';
import { NamedError, type KeyPage, type KeyRecord, type KeyRecords } from '@jointly/kernel';
import { keyIdOf } from './key-store';
import { keyDatabasePath, readOrCreateMasterKey, masterKeyPath, openStore, wrappingKey, type Keys } from './keys';
import { isLogSecret, logSecretRecord, openLogSecret } from './log-secret';
import { deriveSecrets, type Secrets } from './secrets';
import { WrongMasterKey, type SqliteKeyStore } from './sqlite-key-store';

/** The keys beside the log are wrapped by a master key that this server does not have. */
class MasterKeyMissing extends NamedError {
  constructor() {
    super(
      'This server has no master key. Set JOINTLY_MASTER_KEY to the master key of the other servers on this log; if it is not set there, it is in keys/master.key of the first one.',
    );
  }
}

/** The log was written with keys that are neither beside it nor in this server's directory. */
class KeysMissing extends NamedError {
  constructor() {
    super(
      'The keys of this log are not beside it yet. Start the server first that has them in keys/ of its data directory, or put a copy of its keys/ there.',
    );
  }
}

/**
 * This server's file of keys does not fit the log. There are three causes: the file was made for another log, it was
 * made before the master key was changed, or it lacked keys of other servers when the master key was changed here.
 */
export class OtherKeys extends NamedError {
  constructor(path: string) {
    super(
      `${path} does not fit the keys of this log. If JOINTLY_EVENT_STORE_URL is right, move this file aside: it is made again.`,
    );
  }
}

/** The most keys that are written at once. */
const maxRecordsPerAppend = 500;

/**
 * This server's copy of the keys, which is kept in step with the records beside the log. A key is beside the log before
 * the first event that is sealed with it.
 */
export class SharedKeys implements Keys {
  readonly secrets: Secrets;
  /** Whether there were no keys beside the log yet. */
  readonly areFirst: boolean;
  /** Changes that were made here and are not beside the log yet, by the id of the key. */
  private readonly unsharedRecords = new Map<string, KeyRecord>();
  private turn: Promise<unknown> = Promise.resolve();

  /**
   * @param sharedRecords the records beside the log, which all servers share
   * @param page all of these records so far
   */
  constructor(
    readonly store: SqliteKeyStore,
    private readonly sharedRecords: KeyRecords,
    { records: existing, next }: KeyPage,
  ) {
    this.secrets = deriveSecrets(store.logSecret);
    this.areFirst = existing.length === 0;
    this.next = next;
    store.take(existing);
    const sharedKeyStates = new Set(existing.map(describeKeyState));
    for (const record of store.records())
      if (!sharedKeyStates.has(describeKeyState(record))) this.unsharedRecords.set(record.id, record);
    store.onChange = (record) => void this.unsharedRecords.set(record.id, record);
  }

  /** The number that the next record beside the log will have. */
  private next: number;

  get unused(): boolean {
    return this.store.isEmpty;
  }

  /** Resolves when these keys are beside the log. Without ids, it waits for every change that was made here. */
  async settled(ids?: readonly string[]): Promise<void> {
    if (!ids || ids.some((id) => this.unsharedRecords.has(id))) await this.inTurn(() => this.share());
  }

  /** Makes sure that keys which another server has just made are known here. */
  async fetch(ids: readonly string[]): Promise<void> {
    if (!ids.every((id) => this.store.has(id))) await this.inTurn(() => this.catchUp());
  }

  /** Takes over keys that other servers made or destroyed. */
  take(records: readonly KeyRecord[]): void {
    this.store.take(records);
  }

  private inTurn(work: () => Promise<void>): Promise<void> {
    const done = this.turn.then(work);
    this.turn = done.catch(() => undefined);
    return done;
  }

  /** Appends the unshared records beside the log. If another server has appended first, its records are read first. */
  private async share(): Promise<void> {
    while (this.unsharedRecords.size > 0) {
      const batch = [...this.unsharedRecords.values()].slice(0, maxRecordsPerAppend);
      const wasAppended = await this.sharedRecords.append(this.next, batch);
      if (wasAppended) this.markShared(batch);
      else await this.catchUp();
    }
  }

  private markShared(batch: readonly KeyRecord[]): void {
    this.next += batch.length;
    for (const record of batch) {
      // A key that was changed again during the append has a new record, which still has to be shared.
      const isUnchanged = this.unsharedRecords.get(record.id) === record;
      if (isUnchanged) this.unsharedRecords.delete(record.id);
    }
  }

  /**
   * Takes over the records that other servers have added. If two servers made a key for one subject at once, the key
   * that is beside the log counts. It replaces this server's key, which then needs no sharing.
   */
  private async catchUp(): Promise<void> {
    const { records, next } = await readFrom(this.sharedRecords, this.next);
    this.next = next;
    this.store.take(records);
    for (const id of this.unsharedRecords.keys()) {
      // The store keeps the log's secret apart from its keys, so `has` does not find it.
      const wasReplaced = !isLogSecret({ id }) && !this.store.has(id);
      if (wasReplaced) this.unsharedRecords.delete(id);
    }
  }
}

/** The present state of a key as text: destroyed, or wrapped by this master key. */
const describeKeyState = ({ id, by, wrapped }: KeyRecord): string =>
  wrapped === null ? `${id} destroyed` : `${id} ${by}`;

async function readFrom(sharedRecords: KeyRecords, first: number): Promise<KeyPage> {
  const records: KeyRecord[] = [];
  let next = first;
  for (;;) {
    const page = await sharedRecords.read(next);
    if (page.records.length === 0) return { records, next };
    records.push(...page.records);
    next = page.next;
  }
}

export interface SharedKeysOptions {
  readonly directory: string;
  readonly masterKey?: Uint8Array | undefined;
  /** Whether the log is about to be created. */
  readonly isNew: boolean;
}

/**
 * Opens this server's copy of the keys, or makes it from the records beside the log. A later call of `settled` shares
 * the keys that only this server has. That is needed after an upgrade from a version that kept keys only in its own
 * directory, and after the master key was changed in the directory.
 * @throws MasterKeyMissing, UnusableMasterKey, WrongMasterKey, KeysMissing, OtherKeys
 */
export async function openSharedKeys(sharedRecords: KeyRecords, options: SharedKeysOptions): Promise<SharedKeys> {
  const { directory, isNew } = options;
  const existing = await readFrom(sharedRecords, 0);
  const { records } = existing;
  const logSecretEntry = records.findLast(isLogSecret);
  const hasLocalKeys = existsSync(keyDatabasePath(directory));
  const hasSharedKeys = logSecretEntry !== undefined;
  const hasMasterKey = options.masterKey !== undefined || existsSync(masterKeyPath(directory));
  if (hasSharedKeys && !hasMasterKey) throw new MasterKeyMissing();
  if (!hasSharedKeys && !hasLocalKeys && !isNew) throw new KeysMissing();
  mkdirSync(directory, { recursive: true, mode: 0o700 });
  const masterKey = options.masterKey ?? readOrCreateMasterKey(directory);
  const masterKeyId = keyIdOf(wrappingKey(masterKey));

  // Usually the keys beside the log are wrapped by this server's master key.
  if (logSecretEntry?.by === masterKeyId)
    return new SharedKeys(openCopy(directory, masterKey, logSecretEntry), sharedRecords, existing);
  if (hasLocalKeys) {
    const store = openStore(directory, masterKey);
    // The keys in this directory count if none are beside the log yet, or if the master key was changed here.
    const isNewMasterKey = !records.some((record) => isLogSecret(record) && record.by === masterKeyId);
    const wasMasterKeyChangedHere = isNewMasterKey && records.some(({ id }) => store.has(id));
    if (!hasSharedKeys || wasMasterKeyChangedHere) return adoptLocalKeys(store, sharedRecords, existing, directory);
    store.close();
  }
  if (hasSharedKeys) throw new WrongMasterKey('The log on EventStoreDB');

  // The log is new, so it gets a secret. If another server is first, its secret counts.
  await sharedRecords.append(0, [logSecretRecord(randomBytes(32), wrappingKey(masterKey))]);
  return openSharedKeys(sharedRecords, options);
}

/** Uses the keys in this server's directory as those of the log. @throws OtherKeys if some of the log's are missing */
function adoptLocalKeys(
  store: SqliteKeyStore,
  sharedRecords: KeyRecords,
  page: KeyPage,
  directory: string,
): SharedKeys {
  const keys = new SharedKeys(store, sharedRecords, page);
  // A key that was missing here when the master key was changed is still wrapped by the old master key.
  if (page.records.every((record) => isLogSecret(record) || store.has(record.id))) return keys;
  store.close();
  throw new OtherKeys(keyDatabasePath(directory));
}

/**
 * Opens or creates this server's copy of the keys, and checks that it belongs to the log.
 * @param logSecretEntry the record of the log's secret
 * @throws OtherKeys
 */
function openCopy(directory: string, masterKey: Uint8Array, logSecretEntry: KeyRecord): SqliteKeyStore {
  const logSecret = openLogSecret(logSecretEntry, wrappingKey(masterKey));
  try {
    const store = openStore(directory, masterKey, { logSecret });
    if (store.logSecret.equals(logSecret)) return store;
    store.close();
  } catch (error) {
    if (!(error instanceof WrongMasterKey)) throw error;
  }
  throw new OtherKeys(keyDatabasePath(directory));
}
