import {
  copyFileSync,
  existsSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import {
  BackupExists,
  backUpLog,
  LogDamaged,
  LogInTheWay,
  LogLocked,
  LogMissing,
  noStream,
  openSqliteEventStore,
  openSqliteFeed,
  restoreLog,
  verifyLog,
  type EventStore,
  type LogIdentity,
  type SequencedEvent,
} from '@jointly/event-store';
import { leafBody, type StreamId } from '@jointly/kernel';
import { openDatabase } from '@jointly/sqlite';
import { appendOfBytes, deliveredAfter, exampleAppend, linseed, purchase, sesame } from './example-events';

let base: string;
let open: EventStore[];
beforeEach(() => {
  base = mkdtempSync(join(tmpdir(), 'jointly-backup-'));
  open = [];
});
afterEach(async () => {
  for (const store of open) await store.close();
  rmSync(base, { recursive: true });
});

const at = (name: string): string => join(base, name);
const log = 'log';
const backup = 'backup';

async function openLog(name = log): Promise<EventStore> {
  const store = await openSqliteEventStore({ directory: at(name), clock: 'controlled' });
  open.push(store);
  return store;
}

async function makeLog(name = log, events = 3): Promise<void> {
  const store = await openLog(name);
  await store.append(exampleAppend(sesame, noStream, events));
  await store.close();
}

async function read(name: string): Promise<{ identity: LogIdentity; events: SequencedEvent[] }> {
  const feed = openSqliteFeed(at(name));
  const { events } = await deliveredAfter(feed);
  await feed.close();
  return { identity: feed.identity, events };
}

/** Leaves the log as a process does that is killed: what was written last is in the write-ahead log alone. */
async function killed(store: EventStore): Promise<void> {
  for (const name of ['log.db', 'log.db-wal']) copyFileSync(join(at(log), name), at(name));
  await store.close();
  for (const name of ['log.db', 'log.db-wal']) renameSync(at(name), join(at(log), name));
}

const backUp = (from = log, to = backup) => backUpLog({ directory: at(from), to: at(to) });
const restore = (to = log, replace = false) => restoreLog({ backup: at(backup), directory: at(to), replace });

describe('A backup of the SQLite log', () => {
  test('has the log as it was at the start, although the server keeps writing', async () => {
    const store = await openLog();
    for (let n = 0; n < 25; n++) await store.append(appendOfBytes(purchase(`large${n}`), 230 * 1024, leafBody));
    const before = await read(log);
    let steps = 0;
    const written: Promise<unknown>[] = [];
    const onPages = (): void => {
      if (steps++ < 20) written.push(store.append(exampleAppend(sesame, steps - 2)));
    };
    expect(await backUpLog({ directory: at(log), to: at(backup), onPages })).toMatchObject({ events: 25 });
    await Promise.all(written);
    expect(written.length).toBeGreaterThan(1);
    expect(await read(backup)).toEqual(before);
  });

  test('is one file, and reports its number of events and the time of the last one', async () => {
    await makeLog();
    expect(await backUp()).toEqual({ events: 3, recordedAt: '2026-03-01T08:00:01.000Z' });
    expect(readdirSync(at(backup))).toEqual(['log.db']);
  });

  test('never overwrites an existing backup', async () => {
    await makeLog();
    await backUp();
    await expect(backUp()).rejects.toThrow(BackupExists);
  });

  test('throws LogMissing and creates no file if there is no log', async () => {
    await expect(backUp()).rejects.toThrow(LogMissing);
    expect(readdirSync(base)).toEqual([]);
  });

  test('is neither made nor restored if one byte of an event is damaged', async () => {
    await makeLog();
    await backUp();
    for (const name of [log, backup]) {
      const path = join(at(name), 'log.db');
      const bytes = readFileSync(path);
      bytes[bytes.indexOf('"note":"sesame"') + 8]! ^= 1;
      writeFileSync(path, bytes);
    }
    const why = /is damaged \(event \d of kaffa, .*: its content was changed: it has another hash\)/;
    expect(() => verifyLog(at(log))).toThrow(why);
    await expect(backUp(log, 'another')).rejects.toThrow(why);
    await expect(restore('new')).rejects.toThrow(why);
    expect(existsSync(join(at('new'), 'log.db'))).toBe(false);
  });

  test.each([
    [
      'an event is missing',
      'DELETE FROM events WHERE position = 2',
      /event 3 of kaffa, .*: it stands where event 2 belongs/,
    ],
    ['the last one is missing', 'DELETE FROM events WHERE position = 3', /events of kaffa do not come to the tree/],
    ['all are missing', 'DELETE FROM events', /events of kaffa do not come to the tree/],
    ['one has another’s name', "UPDATE events SET event_id = 'x' WHERE position = 2", /the log finds it as x in/],
  ])('is not made of a log in which %s', async (_, sql, why) => {
    await makeLog();
    const db = openDatabase(join(at(log), 'log.db'));
    db.exec(`DROP TRIGGER events_stay; DROP TRIGGER events_stay_as_written; ${sql}`);
    db.close();
    await expect(backUp()).rejects.toThrow(why);
  });

  test('is not made of a log that can’t be read', async () => {
    await makeLog();
    writeFileSync(join(at(log), 'log.db'), 'not a database'.repeat(1_000));
    await expect(backUp()).rejects.toThrow(LogDamaged);
    await expect(openLog()).rejects.toThrow(
      /is damaged \(file is not a database\)\. Move its directory away and restore/,
    );
    expect(existsSync(at(backup))).toBe(false);
  });
});

describe('A SQLite log that is restored from a backup', () => {
  test('has the backup’s events and a higher restoreEpoch, and accepts new events after them', async () => {
    await makeLog();
    await backUp();
    expect(await restore('elsewhere')).toMatchObject({ events: 3, setAside: undefined });
    const original = await read(log);
    const restored = await read('elsewhere');
    expect(restored.events.slice(0, 3)).toEqual(original.events);
    expect(restored.identity).toEqual({ ...original.identity, restoreEpoch: expect.any(Number) as number });
    expect(restored.identity.restoreEpoch).toBeGreaterThan(original.identity.restoreEpoch);
    await (await openLog('elsewhere')).append(exampleAppend(linseed, noStream, 2));
    expect((await read('elsewhere')).events.map(({ sequence }) => sequence)).toEqual([1, 2, 3, 4, 5, 6]);
  });

  test('gets a LogRestored event for every association, even for one that lost no events', async () => {
    await makeLog();
    const store = await openLog();
    const abroad = 'bulkPurchase-samara.1' as StreamId;
    await store.append(exampleAppend(abroad));
    await backUp();
    await store.append(exampleAppend(sesame, 2, 42));
    await store.close();
    for (let times = 1; times <= 2; times++) {
      await restore(log, true);
      const { events, identity } = await read(log);
      expect(events.slice(-2 * times).map(({ association, type }) => [association, type])).toEqual(
        Array(times)
          .fill([
            ['kaffa', 'LogRestored'],
            ['samara', 'LogRestored'],
          ])
          .flat(),
      );
      expect(events.at(-1)!.data).toEqual({ epoch: identity.restoreEpoch });
      await backUpLog({ directory: at(log), to: at(`again${times}`) });
      renameSync(join(at(`again${times}`), 'log.db'), join(at(backup), 'log.db'));
    }
    verifyLog(at(log));
  });

  test('gets a new restoreEpoch at each restore, even in a new directory', async () => {
    await makeLog();
    await backUp();
    const epochs = new Set<number>();
    for (const name of ['first', 'second', 'third']) {
      await restore(name);
      epochs.add((await read(name)).identity.restoreEpoch);
      await sleep(2);
    }
    expect(epochs.size).toBe(3);
  });

  test('has a higher restoreEpoch than the log that it replaces, even if the machine’s clock was set back', async () => {
    await makeLog();
    await backUp();
    const future = Date.now() + 1e9;
    const db = openDatabase(join(at(log), 'log.db'));
    db.prepare('UPDATE meta SET restore_epoch = ?').run(future);
    db.close();
    await restore(log, true);
    expect((await read(log)).identity.restoreEpoch).toBe(future + 1);
  });

  test('does not replace an existing log without being asked', async () => {
    await makeLog();
    await backUp();
    const before = await read(log);
    await expect(restore()).rejects.toThrow(LogInTheWay);
    await expect(restore()).rejects.toThrow(/holds a log of 3 events/);
    expect(await read(log)).toEqual(before);
  });

  test('sets the replaced log aside with all its events, even if that log’s server was killed', async () => {
    await makeLog();
    await backUp();
    const store = await openLog();
    await store.append(exampleAppend(sesame, 2, 4));
    await killed(store);
    const { setAside } = await restore(log, true);
    expect((await read(log)).events).toHaveLength(4);
    const kept = openDatabase(String(setAside), { readonly: true });
    expect(kept.prepare('SELECT count(*) FROM events').pluck().get()).toBe(7);
    kept.close();
  });

  test('ignores the write-ahead file that a killed server left from the old log', async () => {
    await makeLog();
    await backUp();
    const store = await openLog();
    await store.append(exampleAppend(sesame, 2, 4));
    await killed(store);
    renameSync(join(at(log), 'log.db'), at('moved.db'));
    await restore();
    expect((await read(log)).events.map(({ type }) => type).slice(2)).toEqual(['DemandRegistered', 'LogRestored']);
    verifyLog(at(log));
    expect(readdirSync(at(log))).toContainEqual(expect.stringMatching(/^log\.before-\d+\.db-wal$/));
  });

  test('replaces an empty log.db, as a power cut may leave, without asking', async () => {
    await makeLog();
    await backUp();
    writeFileSync(join(at(log), 'log.db'), '');
    await restore();
    expect((await read(log)).events).toHaveLength(4);
  });

  test('does not replace a log that is open, and leaves no temporary file', async () => {
    await makeLog();
    await backUp();
    const feed = openSqliteFeed(at(log));
    await expect(restore(log, true)).rejects.toThrow(LogLocked);
    await feed.close();
    await openLog();
    await expect(restore(log, true)).rejects.toThrow(LogLocked);
    expect((await read(log)).identity.restoreEpoch).toBe(0);
    expect(readdirSync(at(log)).filter((file) => file.includes('restor'))).toEqual([]);
  });

  test('is complete even if an interrupted restore left its temporary file', async () => {
    await makeLog();
    await backUp();
    const before = await read(log);
    writeFileSync(join(at(log), 'log.db.restoring'), 'half of it');
    await restore(log, true);
    expect((await read(log)).events.slice(0, -1)).toEqual(before.events);
  });

  test('is not created if the backup is missing', async () => {
    await expect(restore()).rejects.toThrow(LogMissing);
    expect(readdirSync(base)).toEqual([]);
  });

  test('keeps its events and gets a higher restoreEpoch if the backup is its own directory', async () => {
    await makeLog();
    const before = await read(log);
    await restoreLog({ backup: at(log), directory: at(log), replace: true });
    const after = await read(log);
    expect(after.events.slice(0, -1)).toEqual(before.events);
    expect(after.identity.restoreEpoch).toBeGreaterThan(0);
  });
});
