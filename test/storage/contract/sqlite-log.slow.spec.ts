import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { copyFile, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { promisify } from 'node:util';
import { BroadcastChannel, Worker } from 'node:worker_threads';
import {
  ClockMismatch,
  LogDamaged,
  LogLocked,
  LogMissing,
  LogUnreachable,
  noStream,
  openSqliteEventStore,
  openSqliteFeed,
  OutcomeUnknown,
  Overloaded,
  UnknownLogFormat,
  UnreleasedLog,
  type EventStore,
} from '@jointly/event-store';
import { openDatabase } from '@jointly/sqlite';
import { allOf, deliveredAfter, exampleAppend, exampleEvent, purchase, sesame } from './example-events';

const built = resolve(__dirname, '../../../dist/libs/event-store/src/index.js');

let directory: string;
let open: EventStore[];

beforeEach(async () => {
  directory = await mkdtemp(join(tmpdir(), 'jointly-log-'));
  open = [];
});

afterEach(async () => {
  for (const store of open) await store.close();
  await rm(directory, { recursive: true });
});

async function openStore(options: { clock?: 'wall' | 'controlled'; queueLimit?: number } = {}): Promise<EventStore> {
  const store = await openSqliteEventStore({ directory, clock: 'controlled', ...options });
  open.push(store);
  return store;
}

function change(sql: string): void {
  const db = openDatabase(join(directory, 'log.db'));
  db.exec(sql);
  db.close();
}

describe('A small SQLite log that lost one disk sector', () => {
  const sector = 512;

  /** Does what a start does: opens the log and reads all of it. */
  async function readAll(): Promise<number> {
    const store = await openSqliteEventStore({ directory, clock: 'controlled' });
    try {
      const feed = openSqliteFeed(directory);
      return (await deliveredAfter(feed).finally(() => feed.close())).events.length;
    } finally {
      await store.close();
    }
  }

  test('is either reported as damaged or read completely, wherever the sector was', async () => {
    const store = await openStore();
    for (let expected = noStream; expected < 20; expected++) await store.append(exampleAppend(sesame, expected));
    await open.pop()!.close();
    const whole = await readFile(join(directory, 'log.db'));
    const damaged: number[] = [];
    for (let end = 4_096; end <= whole.length; end += 4_096) {
      await writeFile(join(directory, 'log.db'), Buffer.from(whole).fill(0, end - sector, end));
      const found = await readAll().catch((error: unknown) => error);
      if (found instanceof LogDamaged) damaged.push(end);
      else expect(found).toBe(21);
    }
    expect(damaged.length).toBeGreaterThan(2);
  });
});

describe('The writer’s lock on a SQLite log', () => {
  test('a log that is open is not opened a second time', async () => {
    await openStore();
    await expect(openStore()).rejects.toThrow(LogLocked);
    await expect(openStore()).rejects.toThrow(directory);
  });

  test('another process is kept out as long as the log is open, and let in afterwards', async () => {
    const script = `require(process.argv[1]).openSqliteEventStore({ directory: process.argv[2], clock: 'controlled' })
      .then((store) => store.close(), (fault) => console.log(fault.name))`;
    const elsewhere = async (): Promise<string> =>
      (await promisify(execFile)(process.execPath, ['-e', script, built, directory])).stdout.trim();
    const store = await openStore();
    expect(await elsewhere()).toBe('LogLocked');
    await store.close();
    expect(await elsewhere()).toBe('');
  });

  test('a failed attempt to open the log leaves no lock behind', async () => {
    await (await openStore({ clock: 'wall' })).close();
    await expect(openStore({ clock: 'controlled' })).rejects.toThrow(ClockMismatch);
    await (await openStore({ clock: 'wall' })).close();
  });
});

describe('the identity and format of a log', () => {
  test('a log that was created with a test clock refuses to open with the real clock', async () => {
    const made = await openStore({ clock: 'controlled' });
    await made.close();
    await expect(openStore({ clock: 'wall' })).rejects.toThrow(/keeps controlled time/);
    expect((await openStore()).identity).toEqual(made.identity);
  });

  test('two new logs have different ids', async () => {
    const other = await mkdtemp(join(tmpdir(), 'jointly-log-'));
    const second = await openSqliteEventStore({ directory: other, clock: 'controlled' });
    expect((await openStore()).identity.logId).not.toBe(second.identity.logId);
    await second.close();
    await rm(other, { recursive: true });
  });

  test('a log in a newer format is refused by store and feed', async () => {
    await (await openStore()).close();
    change('PRAGMA user_version = 2');
    await expect(openStore()).rejects.toThrow(UnknownLogFormat);
    expect(() => openSqliteFeed(directory)).toThrow(UnknownLogFormat);
  });

  test.each([
    ['an event in one part', '{"association":"platform","data":{},"v":1}'],
    ['a sealed field without a key of its own', '[{"v":1},{"data":{"name":{"ciphertext":"F-iw","v":1}}}]'],
  ])('a log of a development version before the first release is refused: %s', async (_, body) => {
    await (await openStore()).close();
    change(`INSERT INTO events VALUES (1, 'platform', 1, 'person-platform.one', 0, 'id', zeroblob(32), '${body}')`);
    await expect(openStore()).rejects.toThrow(UnreleasedLog);
    expect(() => openSqliteFeed(directory)).toThrow('written by a development version before the first release');
  });

  test('opening a feed without a log throws LogMissing', () => {
    expect(() => openSqliteFeed(directory)).toThrow(LogMissing);
  });
});

describe('The SQLite log under load', () => {
  test('appends beyond the queue’s limit are refused with a retry time, and the others are written', async () => {
    const store = await openStore({ queueLimit: 4 });
    const many = Array.from({ length: 10 }, (_, index) => store.append(exampleAppend(purchase(`p${index}`))));
    const outcomes = await Promise.allSettled(many);
    expect(outcomes.map(({ status }) => status)).toEqual([...Array(4).fill('fulfilled'), ...Array(6).fill('rejected')]);
    const refused = (outcomes[9] as PromiseRejectedResult).reason as Overloaded;
    expect(refused).toBeInstanceOf(Overloaded);
    expect(refused.retryAfterMs).toBeGreaterThan(0);
    expect(await store.head()).toBe(4n);
    expect(await store.append(exampleAppend(purchase('p9')))).toMatchObject({ revision: 0, duplicate: false });
  });

  test('appends are refused when the write queue exceeds its limit in bytes', async () => {
    const store = await openStore();
    const note = 'x'.repeat(200 * 1024);
    const large = (id: number): Promise<unknown> => {
      const stream = purchase(`p${id}`);
      const events = [0, 1, 2, 3].map((revision) => exampleEvent(stream, revision, 'first', note));
      return store.append({ stream, expected: noStream, events });
    };
    const outcomes = await Promise.allSettled(Array.from({ length: 100 }, (_, id) => large(id)));
    const written = outcomes.filter(({ status }) => status === 'fulfilled').length;
    expect(written).toBe(Math.ceil((64 * 1024) / 801));
    expect(await store.head()).toBe(BigInt(written * 4));
  });

  test('closing the log waits for appends that are still being written', async () => {
    const store = await openStore();
    const appends = Array.from({ length: 50 }, (_, index) => store.append(exampleAppend(purchase(`p${index}`))));
    await store.close();
    await expect(Promise.all(appends)).resolves.toHaveLength(50);
  });
});

describe('When the writer of the SQLite log fails', () => {
  test('waiting appends get an unknown outcome, and the log recovers by itself', async () => {
    const store = await openStore();
    await store.append(exampleAppend(sesame));
    change('ALTER TABLE events RENAME TO moved');
    const lost = await Promise.allSettled([
      store.append(exampleAppend(sesame, 0)),
      store.append(exampleAppend(sesame, 1)),
    ]);
    for (const outcome of lost) expect((outcome as PromiseRejectedResult).reason).toBeInstanceOf(OutcomeUnknown);
    await expect(store.append(exampleAppend(sesame, 0))).rejects.toThrow(LogUnreachable);
    expect(store.status()).toMatchObject({
      state: 'retrying',
      error: expect.stringMatching('no such table') as string,
    });

    change('ALTER TABLE moved RENAME TO events');
    while (store.status().state !== 'running') await pause(10);
    expect(await store.append(exampleAppend(sesame, 0))).toMatchObject({ revision: 1, duplicate: false });
  });
});

test('After a log is closed, a copy of just log.db has all events, even if a reader is still open', async () => {
  const store = await openStore();
  const feed = openSqliteFeed(directory);
  await store.append(exampleAppend(sesame, noStream, 3));
  await store.close();
  const cold = await mkdtemp(join(tmpdir(), 'jointly-log-'));
  await copyFile(join(directory, 'log.db'), join(cold, 'log.db'));
  const copy = openSqliteFeed(cold);
  expect(await copy.head()).toBe(3n);
  await Promise.all([copy.close(), feed.close()]);
  await rm(cold, { recursive: true });
});

test('Reading a long stream from the SQLite log lets other work run in between', async () => {
  const store = await openStore();
  await store.append(exampleAppend(sesame, noStream, 1_001));
  const order: string[] = [];
  setImmediate(() => order.push('another'));
  for await (const page of store.readStream(sesame)) order.push(`${page.length} events`);
  expect(order).toEqual(['500 events', 'another', '500 events', '1 events']);
});

test('A feed in another thread receives newly committed events without being prompted', async () => {
  const store = await openStore();
  const script = `
    const { workerData, parentPort } = require('node:worker_threads');
    const feed = require(workerData.built).openSqliteFeed(workerData.directory);
    (async () => {
      for await (const batch of feed.subscribe({ after: 0n, signal: new AbortController().signal }))
        parentPort.postMessage(batch.events.map((event) => event.eventId));
    })();
    parentPort.on('message', () => {});`;
  const follower = new Worker(script, { eval: true, workerData: { built, directory } });
  expect(await once(follower, 'message')).toEqual([[]]);
  const heard = once(follower, 'message');
  await store.append(exampleAppend(sesame, noStream, 2));
  expect(await heard).toEqual([(await allOf(store.readStream(sesame))).map(({ eventId }) => eventId)]);
  await follower.terminate();
});

test('A commit to the SQLite log is announced to all threads at once', async () => {
  const store = await openStore();
  const commits = new BroadcastChannel(`jointly-log-${store.identity.logId}`);
  const heard = new Promise((resolve) => (commits.onmessage = resolve));
  await store.append(exampleAppend(sesame));
  await heard;
  commits.close();
});
