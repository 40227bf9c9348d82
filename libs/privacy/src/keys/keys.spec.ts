import {
  chmodSync,
  existsSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { associationId, streamId } from '@jointly/kernel';
import { deriveSecrets, openKeys, rotateMasterKey, UnusableMasterKey, WrongMasterKey } from '..';

const reop = associationId('reop');
const samara = associationId('samara');

// oxlint-disable-next-line jointly/no-silenced-test -- files have no modes on Windows
const itOnUnix = process.platform === 'win32' ? it.skip : it;

describe('the key directory', () => {
  let parent: string;
  let directory: string;
  beforeEach(() => {
    parent = mkdtempSync(join(tmpdir(), 'jointly-keydir-'));
    directory = join(parent, 'keys');
  });
  afterEach(() => rmSync(parent, { recursive: true }));
  const modeOf = (name = ''): number => statSync(join(directory, name)).mode & 0o777;

  itOnUnix('is open to its owner alone, and so is every file in it', () => {
    const keys = openKeys(directory);
    keys.store.keyFor(reop, 'person_1');
    expect(modeOf()).toBe(0o700);
    expect(readdirSync(directory)).toEqual(expect.arrayContaining(['keys.db', 'keys.db-wal', 'master.key']));
    for (const name of readdirSync(directory)) expect([name, modeOf(name)]).toEqual([name, 0o600]);
    keys.store.close();
  });

  it('keeps its master key and its keys over a restart', () => {
    const first = openKeys(directory);
    const key = first.store.keyFor(reop, 'person_1');
    const mark = first.secrets.fingerprint('input');
    first.store.close();
    const second = openKeys(directory);
    expect(second.store.keyFor(reop, 'person_1').secret.export()).toEqual(key.secret.export());
    expect(second.secrets.fingerprint('input')).toBe(mark);
    second.store.close();
  });

  it('gets no master.key file if the master key is given in the settings', () => {
    openKeys(directory, Buffer.alloc(32, 7)).store.close();
    expect(existsSync(join(directory, 'master.key'))).toBe(false);
    expect(() => openKeys(directory, Buffer.alloc(32, 8))).toThrow(WrongMasterKey);
    expect(() => openKeys(directory, Buffer.alloc(31))).toThrow(UnusableMasterKey);
  });

  it('refuses to open if master.key is lost, and creates no new one', () => {
    openKeys(directory).store.close();
    rmSync(join(directory, 'master.key'));
    expect(() => openKeys(directory)).toThrow(UnusableMasterKey);
    expect(existsSync(join(directory, 'master.key'))).toBe(false);
  });

  itOnUnix('refuses a master key that others may read', () => {
    openKeys(directory).store.close();
    chmodSync(join(directory, 'master.key'), 0o640);
    expect(() => openKeys(directory)).toThrow(/chmod 600/);
  });

  it('refuses a master key that was cut short', () => {
    openKeys(directory).store.close();
    const path = join(directory, 'master.key');
    writeFileSync(path, readFileSync(path, 'utf8').slice(0, 20));
    expect(() => openKeys(directory)).toThrow(UnusableMasterKey);
  });
});

describe('changing the master key', () => {
  let directory: string;
  beforeEach(() => {
    directory = mkdtempSync(join(tmpdir(), 'jointly-rotation-'));
  });
  afterEach(() => rmSync(directory, { recursive: true }));
  const kept = (): string => readFileSync(join(directory, 'master.key'), 'utf8');
  const put = (name: string, key: string): void => writeFileSync(join(directory, name), key, { mode: 0o600 });

  /** What the log hangs on: who signs in, which number is taken, which command was given, and what can be read. */
  const marksOf = (key?: Uint8Array): string[] => {
    const { store, secrets } = openKeys(directory, key);
    const secret = store.keyFor(reop, 'person_1').secret.export().toString('hex');
    store.close();
    const { identityKey, legalIdentityKey, fingerprint, hash } = secrets;
    return [secret, identityKey(reop, 'i', 's'), legalIdentityKey(reop, '1'), fingerprint('x'), String(hash('x'))];
  };

  it('keeps the derived secrets, and the old master key no longer opens them', () => {
    const marks = marksOf();
    const old = kept();
    rotateMasterKey(directory);
    expect(kept()).not.toBe(old);
    expect(marksOf()).toEqual(marks);
    expect(() => marksOf(Buffer.from(old, 'base64url'))).toThrow(WrongMasterKey);
  });

  it('accepts the old and the new key as arguments if they are not kept in master.key', () => {
    const from = Buffer.alloc(32, 1);
    const to = Buffer.alloc(32, 2);
    const marks = marksOf(from);
    rotateMasterKey(directory, { from, to });
    expect(marksOf(to)).toEqual(marks);
    expect(() => marksOf(from)).toThrow(WrongMasterKey);
  });

  it('loses no secret if it is interrupted: the old key stays valid, or the next start finishes the change', () => {
    const marks = marksOf();
    put('master.key.next', Buffer.alloc(32, 3).toString('base64url'));
    expect(marksOf()).toEqual(marks);
    const old = kept();
    rotateMasterKey(directory);
    put('master.key.next', kept());
    put('master.key', old);
    expect(marksOf()).toEqual(marks);
    expect(readdirSync(directory)).not.toContain('master.key.next');
  });
});

describe('The values that deriveSecrets computes from the log’s secret', () => {
  const secrets = deriveSecrets(Buffer.alloc(32, 1));

  it('are the same as in earlier releases', () => {
    expect(secrets.fingerprint('{}')).toBe('-sIU-Fha5EnY4WbOz8VorBjNxXQmUjXaRnMtoXewdjE');
    expect(secrets.identityKey(reop, 'https://id.example', 'u1')).toBe('fXxXYZpxivJXWUIsVlYg6gQ4zCOUwkRc4uY29xR5zO0');
    expect(secrets.legalIdentityKey(reop, 'ET/2004-17')).toBe('OocYZJUFrBIaAcig3LcxEccciRP9XAEW7jcL_xz755A');
  });

  it('differ by purpose, by association and by log', () => {
    const other = deriveSecrets(Buffer.alloc(32, 2));
    const marks = [
      secrets.fingerprint('["reop","a"]'),
      secrets.legalIdentityKey(reop, 'A'),
      secrets.legalIdentityKey(samara, 'A'),
      secrets.identityKey(reop, 'a', 'b'),
      secrets.identityKey(samara, 'a', 'b'),
      secrets.identityKey(reop, 'ab', ''),
      other.fingerprint('["reop","a"]'),
      other.identityKey(reop, 'a', 'b'),
      secrets.feedEntry(reop, 'a'),
      secrets.feedEntry(samara, 'a'),
      other.feedEntry(reop, 'a'),
      secrets.token.export().toString('base64url'),
    ];
    expect(new Set(marks).size).toBe(marks.length);
  });

  it('are equal for different spellings of one registration number', () => {
    const written = ['ET/2004-17', 'et 2004 17', ' ET.2004/17 ', 'ＥＴ２００４１７'];
    expect(new Set(written.map((number) => secrets.legalIdentityKey(reop, number))).size).toBe(1);
    expect(secrets.legalIdentityKey(reop, 'ET/2004-18')).not.toBe(secrets.legalIdentityKey(reop, 'ET/2004-17'));
  });

  it('give identity keys that are valid in a stream name', () => {
    expect(streamId('identity', reop, secrets.identityKey(reop, 'i', 's'))).toMatch(/^identity-reop\.[\w-]{43}$/);
  });
});
