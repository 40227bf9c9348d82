// Stores the keys that encrypt personal data, one for each subject (a person or an enterprise). To "wrap" a key is to
// encrypt it for storage. Destroying a key erases its subject's data, so no copy of it may stay in the file.
import { createSecretKey, randomBytes, type KeyObject } from 'node:crypto';
import { chmodSync, existsSync } from 'node:fs';
import { openDatabase, type Database, type Statement } from '@jointly/sqlite';
import { LRUCache } from 'lru-cache';
import { getOrAdd, NamedError, orThrow, upToEntries, type AssociationId, type KeyRecord } from '@jointly/kernel';
import { unwrap, wrap } from '../gcm';
import { keyIdOf, newDataKey, SubjectErased, UnknownKey, type DataKey, type KeyStore } from './key-store';
import { allSubjects, erasingTrigger, keyTables, rowBinding, type Row } from './key-table';
import { isLogSecret, logSecretPurpose, logSecretRecord } from './log-secret';

/** The key store was written with another master key, so that nothing in it can be opened. */
export class WrongMasterKey extends NamedError {
  constructor(path: string) {
    super(`${path} belongs to another master key. Put back the master key it was made with.`);
  }
}

/** Thrown when another process uses the keys. It would continue to use keys that are about to change. */
export class KeysInUse extends NamedError {
  constructor(path: string, cause: unknown) {
    super(`${path} is in use. Stop the server on this data directory first.`, { cause });
  }
}

export interface KeyStoreOptions {
  /** The secret for a new store; random if left out. */
  readonly logSecret?: Uint8Array;
  /** Locks out all other processes until the store is closed. */
  readonly alone?: boolean;
}

/** The most keys that stay unwrapped in memory. */
const cachedKeys = 10_000;

/**
 * A SQLite file of data keys. Each is bound to its row and wrapped with the wrapping key, which is derived from the
 * master key.
 */
export class SqliteKeyStore implements KeyStore {
  /** The secret from which all keyed hashes in the log are derived. */
  readonly logSecret: Buffer;
  /** The associations whose keys were all destroyed. */
  readonly erasedAssociations: Set<string>;
  private readonly db: Database;
  /** Called with each key that is made or destroyed here. */
  onChange: (record: KeyRecord) => void = () => undefined;
  private readonly openedKeys = new LRUCache<string, DataKey>(upToEntries(cachedKeys));
  private readonly bySubject: Statement<[AssociationId, string], Row>;
  private readonly byId: Statement<[string], Row>;
  private readonly insert: Statement<[AssociationId, string, string, Buffer | null]>;
  /** Destroys the key of a subject, or marks a subject without a key as destroyed. */
  private readonly markDestroyed: Statement<[AssociationId, string, string]>;
  /** Takes over a key of another server. A key that was destroyed stays destroyed. */
  private readonly replace: Statement<[string, string, string, Buffer | null]>;
  private lastWriteFailed = false;
  private retry: NodeJS.Timeout | undefined;

  /** @throws WrongMasterKey, KeysInUse */
  constructor(
    path: string,
    private wrapping: KeyObject,
    { logSecret = randomBytes(32), alone = false }: KeyStoreOptions = {},
  ) {
    const isNew = !existsSync(path);
    this.db = openDatabase(path);
    if (isNew) chmodSync(path, 0o600);
    if (alone) this.keepOthersOut(path);
    // On macOS, a plain fsync leaves data in the disk's cache.
    this.db.pragma('fullfsync = ON');
    this.db.pragma('checkpoint_fullfsync = ON');
    this.db.pragma('journal_mode = WAL');
    this.db.pragma('synchronous = FULL');
    // Overwrites freed pages, so that a destroyed key can't be recovered from unused parts of the file.
    this.db.pragma('secure_delete = ON');
    this.db.exec(keyTables);
    this.logSecret = this.openLogSecret(path, logSecret);
    this.emptyWriteAheadLog(); // a process that was killed may have left a destroyed key there
    const selectAssociations = this.db.prepare<[string], string>('SELECT association FROM keys WHERE subject = ?');
    this.erasedAssociations = new Set(selectAssociations.pluck().all(allSubjects));
    this.bySubject = this.db.prepare('SELECT * FROM keys WHERE association = ? AND subject = ?');
    this.byId = this.db.prepare('SELECT * FROM keys WHERE id = ?');
    this.insert = this.db.prepare('INSERT INTO keys VALUES (?, ?, ?, ?) ON CONFLICT DO NOTHING');
    this.markDestroyed = this.db.prepare(
      'INSERT INTO keys VALUES (?, ?, ?, NULL) ON CONFLICT (association, subject) DO UPDATE SET wrapped = NULL',
    );
    this.replace = this.db.prepare(
      `INSERT INTO keys VALUES (?, ?, ?, ?) ON CONFLICT (association, subject)
       DO UPDATE SET id = iif(excluded.wrapped IS NULL, id, excluded.id),
                     wrapped = iif(wrapped IS NULL, NULL, excluded.wrapped)`,
    );
  }

  /** Every key and the log's secret, which comes last. */
  records(): KeyRecord[] {
    const keys = this.db.prepare<[], Row>('SELECT * FROM keys').all();
    return [...keys.map((row) => this.recordOf(row)), logSecretRecord(this.logSecret, this.wrapping)];
  }

  /** Takes over what another server made or destroyed. A key that was destroyed stays destroyed. */
  take(records: readonly KeyRecord[]): void {
    const masterKeyId = keyIdOf(this.wrapping);
    // Keys that another master key wraps can't be opened here.
    const isUsable = ({ wrapped, by }: KeyRecord): boolean => wrapped === null || by === masterKeyId;
    const keys = records.filter((record) => !isLogSecret(record) && isUsable(record));
    const replaceAll = this.db.transaction(() => {
      for (const key of keys) this.replaceKey(key);
    });
    this.write(() => replaceAll.immediate());
    if (keys.some(({ wrapped }) => wrapped === null)) this.emptyWriteAheadLog();
  }

  has(keyId: string): boolean {
    return this.byId.get(keyId) !== undefined;
  }

  get isEmpty(): boolean {
    return this.db.prepare('SELECT 1 FROM keys LIMIT 1').get() === undefined;
  }

  /** @param ifNew the key to store for a subject that has none; a random one if left out */
  keyFor(association: AssociationId, subject: string, ifNew?: DataKey): DataKey {
    const row = this.bySubject.get(association, subject) ?? this.create(association, subject, ifNew);
    const key = this.open(row);
    if (key === 'destroyed') throw new SubjectErased(association, subject);
    return key;
  }

  createKeys(association: AssociationId, subjects: readonly string[]): void {
    const subjectsWithoutKey = subjects.filter((subject) => !this.bySubject.get(association, subject));
    if (subjectsWithoutKey.length === 0) return;
    const insertAll = this.db.transaction(() =>
      subjectsWithoutKey.forEach((subject) => this.insertKey(association, subject)),
    );
    this.write(() => insertAll.immediate());
    for (const subject of subjectsWithoutKey) this.announce(association, subject);
  }

  find(keyId: string): DataKey | 'destroyed' {
    const cached = this.openedKeys.get(keyId);
    if (cached) return cached;
    const row = this.byId.get(keyId);
    if (!row) throw new UnknownKey(keyId);
    return this.open(row);
  }

  destroy(association: AssociationId, subject: string): void {
    const before = this.bySubject.get(association, subject);
    if (before) this.openedKeys.delete(before.id);
    this.write(() => {
      // The new id is only stored if the subject never had a key.
      this.markDestroyed.run(association, subject, newDataKey().id);
      this.emptyWriteAheadLog();
    });
    const wasDestroyed = before?.wrapped === null;
    if (!wasDestroyed) this.announce(association, subject);
  }

  /** Destroys all keys of an association for good. It may be repeated. @returns the subjects of its rows */
  destroyAll(association: AssociationId): string[] {
    // This inserts a marker row with the subject `allSubjects`. `replaceKey` first creates `erasingTrigger`, which then
    // destroys every key of the marked association, and any that is inserted later.
    this.take([{ association, subject: allSubjects, id: association + allSubjects, wrapped: null, by: '' }]);
    const rows = this.db.prepare<[string], Row>('SELECT * FROM keys WHERE association = ?').all(association);
    for (const row of rows) this.onChange(this.recordOf(row));
    return rows.map(({ subject }) => subject);
  }

  fault(): string | undefined {
    if (!this.lastWriteFailed) return undefined;
    try {
      this.write(() => this.testWrite());
      return undefined;
    } catch (error) {
      return (error as Error).message;
    }
  }

  /** Wraps all keys with another wrapping key, in one transaction. No file keeps anything that the old key opens. */
  rewrap(wrapping: KeyObject): void {
    const before = this.wrapping;
    const wrapAgain = (wrapped: Buffer, purpose: string): Buffer =>
      wrap(wrapping, unwrap(before, wrapped, purpose), purpose);
    const update = this.db.prepare<[Buffer, string]>('UPDATE keys SET wrapped = ? WHERE id = ?');
    const selectKeys = this.db.prepare<[], Row & { wrapped: Buffer }>('SELECT * FROM keys WHERE wrapped IS NOT NULL');
    this.db
      .transaction(() => {
        for (const row of selectKeys.all()) update.run(wrapAgain(row.wrapped, rowBinding(row)), row.id);
        this.db.prepare('UPDATE log_secret SET wrapped = ?').run(wrap(wrapping, this.logSecret, logSecretPurpose));
      })
      .immediate();
    this.wrapping = wrapping;
    this.emptyWriteAheadLog();
  }

  close(): void {
    clearTimeout(this.retry);
    this.openedKeys.clear();
    this.db.close();
  }

  private create(association: AssociationId, subject: string, key?: DataKey): Row {
    this.write(() => this.insertKey(association, subject, key));
    return this.announce(association, subject);
  }

  private insertKey(association: AssociationId, subject: string, { id, secret } = newDataKey()): void {
    const wrapped = wrap(this.wrapping, secret.export(), rowBinding({ association, subject, id }));
    this.insert.run(association, subject, id, wrapped);
  }

  private replaceKey({ association, subject, id, wrapped }: KeyRecord): void {
    const before = this.bySubject.get(association as AssociationId, subject);
    const isDestroyed = wrapped === null;
    if (before && (isDestroyed || before.id !== id)) this.openedKeys.delete(before.id);
    if (subject === allSubjects) this.db.exec(erasingTrigger);
    this.replace.run(association, subject, id, isDestroyed ? null : Buffer.from(wrapped, 'base64'));
    if (subject !== allSubjects) return;
    this.erasedAssociations.add(association);
    this.openedKeys.clear();
  }

  /** Passes the subject's stored key to `onChange`, and returns its row. */
  private announce(association: AssociationId, subject: string): Row {
    // Another process may have created the key first. That one is then the subject's key.
    const row = orThrow(this.bySubject.get(association, subject), 'the row of a key that was just written');
    this.onChange(this.recordOf(row));
    return row;
  }

  private recordOf({ wrapped, ...row }: Row): KeyRecord {
    return { ...row, wrapped: wrapped && wrapped.toString('base64'), by: keyIdOf(this.wrapping) };
  }

  /** Runs a write, and notes for `fault` whether it failed. */
  private write(work: () => void): void {
    // The flag stays set if `work` throws.
    this.lastWriteFailed = true;
    work();
    this.lastWriteFailed = false;
  }

  /** Writes as much as a new key needs, and leaves no key. */
  private testWrite(): void {
    const remove = this.db.prepare<[string]>('DELETE FROM keys WHERE id = ?');
    this.db
      .transaction(() => {
        this.insert.run('' as AssociationId, '', '', Buffer.alloc(64));
        remove.run('');
      })
      .immediate();
  }

  private open(row: Row): DataKey | 'destroyed' {
    if (!row.wrapped) return 'destroyed';
    const { id, wrapped } = row;
    return getOrAdd(this.openedKeys, id, () => ({
      id,
      secret: createSecretKey(unwrap(this.wrapping, wrapped, rowBinding(row))),
    }));
  }

  /**
   * Truncates the write-ahead log, whose old pages may still contain a destroyed key. SQLite can't truncate it while
   * another connection reads, and returns `busy` instead of an error. A timer then tries again until it works.
   */
  private emptyWriteAheadLog(): void {
    clearTimeout(this.retry);
    this.db.pragma('busy_timeout = 0'); // don't stop this thread while others read
    const [{ busy }] = this.db.pragma('wal_checkpoint(TRUNCATE)') as [{ busy: number }];
    this.db.pragma('busy_timeout = 5000');
    if (busy) this.retry = setTimeout(() => this.emptyWriteAheadLog(), 500).unref();
  }

  private keepOthersOut(path: string): void {
    try {
      this.db.pragma('locking_mode = EXCLUSIVE');
      this.db.exec('BEGIN EXCLUSIVE; COMMIT');
    } catch (error) {
      this.db.close();
      throw new KeysInUse(path, error);
    }
  }

  /** Opens the secret that the store was created with. If it opens, the master key is the right one. */
  private openLogSecret(path: string, ifNew: Uint8Array): Buffer {
    const wrapped = wrap(this.wrapping, Buffer.from(ifNew), logSecretPurpose);
    this.db.prepare('INSERT INTO log_secret VALUES (1, ?) ON CONFLICT DO NOTHING').run(wrapped);
    const selectSecret = this.db.prepare<[], Buffer>('SELECT wrapped FROM log_secret').pluck();
    const wrappedSecret = orThrow(selectSecret.get(), 'the log’s secret');
    try {
      return unwrap(this.wrapping, wrappedSecret, logSecretPurpose);
    } catch {
      this.db.close();
      throw new WrongMasterKey(path);
    }
  }
}
