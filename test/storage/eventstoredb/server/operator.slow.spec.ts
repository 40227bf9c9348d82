import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { openSqliteEventStore, type EventStore } from '@jointly/event-store';
import { openKeys } from '@jointly/privacy';
import { openLog } from '../../../../apps/cli/src/store/places';
import { deliveredAfter, exampleAppend, kaffa, purchase, sesame, sidama } from '../../contract/example-events';
import { jointly as run, type Ran } from '../../../support/harness/command-line';
import { Nodes } from '../nodes';
import { startStandIn, type StandIn } from '../stand-in/stand-in';

describe('An operator who runs `jointly store` to move or maintain a log', () => {
  let standIn: StandIn;
  let nodes: Nodes;
  let data: string;
  let closeAll: (() => Promise<void>)[];
  beforeEach(async () => {
    standIn = await startStandIn();
    nodes = new Nodes();
    data = nodes.newDirectory();
    closeAll = [];
  });
  afterEach(async () => {
    for (const close of closeAll) await close();
    await nodes.discard();
    standIn.stop();
  });

  async function openEmbedded(name = 'log'): Promise<EventStore> {
    const store = await openSqliteEventStore({ directory: join(data, name), clock: 'controlled' });
    closeAll.push(() => store.close());
    return store;
  }

  async function embeddedLog(masterKey?: Buffer): Promise<void> {
    openKeys(join(data, 'keys'), masterKey).store.close();
    const store = await openEmbedded();
    await store.append(exampleAppend(sesame, -1, 5));
    await store.close();
  }

  const migrate = (url: string, ...args: string[]): Promise<Ran> => jointly(url, 'migrate', ...args);

  /** With JOINTLY_EVENT_STORE_URL as given. */
  const jointly = (url: string, ...args: string[]): Promise<Ran> =>
    run(data, ['store', ...args], { JOINTLY_EVENT_STORE_URL: url });

  const refused = async (why: string | RegExp, url: string, ...args: string[]): Promise<void> => {
    const { code, out, err } = await migrate(url, ...args);
    expect({ code, out }).toEqual({ code: 1, out: '' });
    expect(err).toMatch(why);
    // One sentence or two on one line, and no stack.
    expect(err).toMatch(/^jointly: .*\n$/);
  };

  test('copies the log to EventStoreDB and back, and a second run changes nothing', async () => {
    await embeddedLog();
    for (let times = 0; times < 2; times++) {
      const { out, err } = await migrate(standIn.url, '--from', 'sqlite:');
      expect({ out, err }).toEqual({ out: expect.stringContaining('5 events are in both logs') as string, err: '' });
    }
    expect(standIn.log.streams.get(sesame)).toHaveLength(5);
    expect((await migrate(standIn.url, '--to', 'sqlite:')).out).toContain('5 events are in both logs');
    expect((await migrate('sqlite:', '--from', 'sqlite:', '--to', standIn.url)).code).toBe(0);
  });

  test('moves the encryption keys with the log, through EventStoreDB into a new data directory', async () => {
    await embeddedLog();
    const { store, secrets } = openKeys(join(data, 'keys'));
    const { id } = store.keyFor(kaffa, 'person');
    store.close();
    expect((await migrate(standIn.url, '--from', 'sqlite:')).code).toBe(0);
    const masterKey = readFileSync(join(data, 'keys', 'master.key'), 'utf8').trim();
    data = nodes.newDirectory();
    const settings = { JOINTLY_EVENT_STORE_URL: standIn.url, JOINTLY_MASTER_KEY: masterKey };
    expect(await run(data, ['store', 'migrate', '--to', 'sqlite:'], settings)).toMatchObject({ code: 0 });
    const moved = openKeys(join(data, 'keys'), Buffer.from(masterKey, 'base64url'));
    expect(moved.store.find(id)).toMatchObject({ id });
    expect(moved.secrets.token.equals(secrets.token)).toBe(true);
    moved.store.close();
  });

  test('removes destroyed keys from the database’s disks with the command scavenge', async () => {
    await embeddedLog();
    const { store } = openKeys(join(data, 'keys'));
    const gone = store.keyFor(kaffa, 'gone');
    const kept = store.keyFor(kaffa, 'kept');
    store.close();
    expect((await migrate(standIn.url, '--from', 'sqlite:')).code).toBe(0);
    const log = await openLog(standIn.url, data);
    log.keys!.store.destroy(kaffa, 'gone');
    await log.keys!.settled();
    await log.close();
    const wrappedKeys = (): number =>
      standIn.log.records.filter(({ data }) => Buffer.from(data).includes('"wrapped":"')).length;
    const before = wrappedKeys();
    const { out, err } = await jointly(standIn.url, 'scavenge');
    expect({ out, err }).toEqual({
      out: expect.stringMatching(/No node has the keys of erased people/) as string,
      err: '',
    });
    expect(wrappedKeys()).toBe(before - 1);
    const after = await openLog(standIn.url, data);
    expect([after.keys!.store.find(gone.id), after.keys!.store.find(kept.id)]).toMatchObject([
      'destroyed',
      { id: kept.id },
    ]);
    await after.close();
    expect((await jointly('sqlite:', 'scavenge')).err).toMatch(/an erasure is final at once/);
  });

  test('is told that a migration must be between a sqlite: address and an esdb address', async () => {
    await embeddedLog();
    for (const [url, ...args] of [['sqlite:', '--from', 'sqlite:'], ['', '--to', 'sqlite:'], [standIn.url]] as const)
      await refused(/One end has to be sqlite: and the other esdb/, url, ...args);
  });

  test('never sees the database password in the output', async () => {
    await embeddedLog();
    const url = 'esdb://jointly:sesame@h:2113?tls=maybe';
    await refused(/can't be used: tls is true or false/, url, '--from', 'sqlite:');
    for (const { out, err } of [
      await migrate(url, '--to', 'sqlite:'),
      await migrate('', '--from', 'sqlite:', '--to', url),
    ])
      expect(out + err).not.toContain('sesame');
  });

  test('is refused if the source has no log, and nothing is created', async () => {
    const before = standIn.log.records.length;
    await refused(`There is no log in ${join(data, 'log')}`, standIn.url, '--from', 'sqlite:');
    await refused(/There is no log in esdb:/, standIn.url, '--to', 'sqlite:');
    expect(standIn.log.records).toHaveLength(before);
    expect(readdirSync(data)).toEqual([]);
  });

  test('is told to stop the server first if one has the source or the target log open', async () => {
    await embeddedLog();
    await (await nodes.open(standIn)).close();
    const server = await openEmbedded();
    for (const end of ['--from', '--to'])
      await refused(/Another process has the log .*log open\. Stop it first/, standIn.url, end, 'sqlite:');
    await server.close();
    await nodes.open(standIn, { directory: join(data, 'log-copy') });
    for (const end of ['--from', '--to'])
      await refused(/Another process has the log .*log-copy open\. Stop it first/, standIn.url, end, 'sqlite:');
  });

  test('is told which other associations have events in the target', async () => {
    await embeddedLog();
    const other = await nodes.open(standIn);
    await other.append(exampleAppend(purchase('seed', sidama)));
    await other.close();
    await refused(/The two logs differ: the target has events of sidama/, standIn.url, '--from', 'sqlite:');
  });

  test('is refused if the target holds another log’s keys', async () => {
    const masterKey = Buffer.alloc(32, 1);
    const settings = { JOINTLY_EVENT_STORE_URL: standIn.url, JOINTLY_MASTER_KEY: masterKey.toString('base64') };
    const migrateOther = async (): Promise<Ran> => {
      data = nodes.newDirectory();
      await embeddedLog(masterKey);
      return run(data, ['store', 'migrate', '--from', 'sqlite:'], settings);
    };
    expect((await migrateOther()).code).toBe(0);
    const { code, err } = await migrateOther();
    expect({ code, err }).toEqual({ code: 1, err: expect.stringMatching(/^jointly: The target holds another log/) });
  });

  test('is told if the target uses another kind of clock', async () => {
    await embeddedLog();
    await (await nodes.open(standIn, { clock: 'wall' })).close();
    await refused(/keeps wall time and can't be opened with a controlled clock/, standIn.url, '--from', 'sqlite:');
  });

  test('is refused if the folder for the local copy holds an embedded log', async () => {
    await embeddedLog();
    const store = await openEmbedded('log-copy');
    await store.append(exampleAppend(sesame));
    await store.close();
    await refused(/holds a log of its own, not a copy/, standIn.url, '--from', 'sqlite:');
  });

  test('is told the address and the cause if EventStoreDB does not answer', async () => {
    await embeddedLog();
    const { url } = standIn;
    standIn.stop();
    await refused(/The event log does not answer.* esdb:\/\/127\.0\.0\.1:\d+.* ECONNREFUSED/, url, '--from', 'sqlite:');
    expect(existsSync(join(data, 'log-copy'))).toBe(false);
  });

  test('records a database restore in the log with `store restored`, and is told that older consistency tokens are refused', async () => {
    const before = await nodes.open(standIn, { directory: join(data, 'log-copy') });
    expect((await jointly(standIn.url, 'restored')).err).toMatch(/^jointly: Another process has the log .* open\./);
    await before.append(exampleAppend(sesame));
    await before.close();
    const { code, out } = await jointly(standIn.url, 'restored');
    expect({ code, out }).toEqual({ code: 0, out: expect.stringMatching(/^Older consistency tokens are refused/) });
    const after = await nodes.open(standIn, { directory: join(data, 'log-copy') });
    const { restoreEpoch: epoch } = after.identity;
    expect(epoch).toBeGreaterThan(before.identity.restoreEpoch);
    expect((await deliveredAfter(after)).events.at(-1)).toMatchObject({ type: 'LogRestored', data: { epoch } });
    expect((await jointly('sqlite:', 'restored')).err).toMatch(/^jointly: The log is in the data directory/);
  });
});
