import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { associationId, type KeyRecord, type KeyRecords } from '@jointly/kernel';
import { openKeys, openLocalIssuer, openSharedKeys, rotateMasterKey, SubjectErased, type SharedKeys } from '..';

const reop = associationId('reop');
const masterKey = Buffer.alloc(32, 1);
const another = Buffer.alloc(32, 2);

/** The stream beside the log, in memory. */
class Stream implements KeyRecords {
  readonly records: KeyRecord[] = [];

  read(from: number) {
    const records = this.records.slice(from, from + 2);
    return Promise.resolve({ records, next: from + records.length });
  }

  append(next: number, records: readonly KeyRecord[]) {
    if (next !== this.records.length) return Promise.resolve(false);
    this.records.push(...records);
    return Promise.resolve(true);
  }
}

describe('Encryption keys that servers share through EventStoreDB', () => {
  let stream: Stream;
  let data: string;
  const opened: SharedKeys[] = [];
  beforeEach(() => {
    stream = new Stream();
    data = mkdtempSync(join(tmpdir(), 'jointly-shared-keys-'));
  });
  afterEach(() => {
    for (const keys of opened.splice(0)) keys.store.close();
    rmSync(data, { recursive: true });
  });

  async function open(server: string, isNew = false, key: Buffer | undefined = masterKey): Promise<SharedKeys> {
    const keys = await openSharedKeys(stream, { directory: join(data, server, 'keys'), masterKey: key, isNew });
    opened.push(keys);
    return keys;
  }

  it('are all destroyed with their association, also a key that another server makes meanwhile', async () => {
    const one = await open('one', true);
    const other = await open('other');
    const early = one.store.keyFor(reop, 'early');
    const neighbour = one.store.keyFor(associationId('reop_2'), 'early');
    await one.settled();
    await other.fetch([early.id]);
    expect(other.store.find(early.id)).not.toBe('destroyed');
    const late = other.store.keyFor(reop, 'late');
    one.store.destroyAll(reop);
    await one.settled();
    await other.settled();
    await one.fetch([late.id]);
    for (const { store } of [one, other, await open('new'), await open('one')]) {
      expect([store.find(early.id), store.find(late.id)]).toEqual(['destroyed', 'destroyed']);
      expect(() => store.keyFor(reop, 'next')).toThrow(SubjectErased);
      expect(store.find(neighbour.id)).not.toBe('destroyed');
      expect([...store.erasedAssociations]).toEqual([reop]);
    }
  });

  it('are the same on every server, also when two begin at once', async () => {
    const [one, other] = await Promise.all([open('one', true), open('other', true)]);
    const key = one.store.keyFor(reop, 'person');
    await one.settled([key.id]);
    await other.fetch([key.id]);
    expect(other.store.keyFor(reop, 'person').secret.equals(key.secret)).toBe(true);
    expect(other.secrets.token.equals(one.secrets.token)).toBe(true);
    expect((await open('third')).store.find(key.id)).toMatchObject({ id: key.id });
  });

  it('include only one key for a person, even if two servers create one at once', async () => {
    const one = await open('one', true);
    const other = await open('other');
    const first = one.store.keyFor(reop, 'person');
    const second = other.store.keyFor(reop, 'person');
    await one.settled([first.id]);
    await other.settled([second.id]);
    expect(other.store.has(second.id)).toBe(false);
    expect(other.store.keyFor(reop, 'person').id).toBe(first.id);
  });

  it('are destroyed for all servers, also for one that starts later', async () => {
    const one = await open('one', true);
    const other = await open('other');
    const { id } = one.store.keyFor(reop, 'person');
    await one.settled();
    other.take(stream.records);
    expect(other.store.find(id)).toMatchObject({ id });
    one.store.destroy(reop, 'person');
    await one.settled();
    other.take(stream.records);
    for (const { store } of [other, await open('third')]) {
      expect(store.find(id)).toBe('destroyed');
      expect(() => store.keyFor(reop, 'person')).toThrow(SubjectErased);
    }
  });

  it('can’t be opened with a missing or wrong master key, and no keys.db is created', async () => {
    await open('one', true);
    const without = openSharedKeys(stream, { directory: join(data, 'other'), isNew: false });
    await expect(without).rejects.toThrow(/^This server has no master key\. Set JOINTLY_MASTER_KEY/);
    await expect(open('other', false, another)).rejects.toThrow(
      /^The log on EventStoreDB belongs to another master key/,
    );
    expect(existsSync(join(data, 'other', 'keys', 'keys.db'))).toBe(false);
  });

  it('reach a second server only after the server that first held them has started', async () => {
    const { store, secrets } = openKeys(join(data, 'one', 'keys'), masterKey);
    const { id } = store.keyFor(reop, 'person');
    store.close();
    await expect(open('other')).rejects.toThrow(/^The keys of this log are not beside it yet\. Start the server first/);
    await (await open('one')).settled();
    const other = await open('other');
    expect(other.store.find(id)).toMatchObject({ id });
    expect(other.secrets.token.equals(secrets.token)).toBe(true);
  });

  it('can’t be opened by a server whose key directory belongs to another log', async () => {
    await open('one', true);
    openKeys(join(data, 'other', 'keys'), masterKey).store.close();
    await expect(open('other')).rejects.toThrow(/keys\.db does not fit the keys of this log\. .* move this file aside/);
  });

  it('open only with the new master key after it was changed on one server', async () => {
    const one = await open('one', true);
    const other = await open('other');
    const { id } = one.store.keyFor(reop, 'person');
    await one.settled();
    other.take(stream.records);
    for (const keys of opened.splice(0)) keys.store.close();
    rotateMasterKey(join(data, 'one', 'keys'), { from: masterKey, to: another });
    await (await open('one', false, another)).settled();
    expect((await open('third', false, another)).store.find(id)).toMatchObject({ id });
    await expect(open('other', false, another)).rejects.toThrow(/move this file aside/);
    await expect(open('other')).rejects.toThrow(/^The log on EventStoreDB belongs to another master key/);
  });

  it('are not lost if the master key was changed on a server that lacks some of them', async () => {
    const one = await open('one', true);
    const other = await open('other');
    one.store.keyFor(reop, 'early');
    await one.settled();
    const { id } = other.store.keyFor(reop, 'late');
    await other.settled();
    for (const keys of opened.splice(0)) keys.store.close();
    rotateMasterKey(join(data, 'one', 'keys'), { from: masterKey, to: another });
    await expect(open('one', false, another)).rejects.toThrow(/move this file aside/);
    expect((await open('third')).store.find(id)).toMatchObject({ id });
  });

  it('give all servers the same key pair for signing tokens', async () => {
    const sign = async (server: string, isNew = false) =>
      openLocalIssuer(join(data, server), await open(server, isNew));
    const before = await openLocalIssuer(join(data, 'one'));
    const issuers = [await sign('one', true), await sign('other'), await openLocalIssuer(join(data, 'other'))];
    for (const { publicKey } of issuers) expect(publicKey).toEqual(before.publicKey);
  });
});
