import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { leafBody } from '@jointly/kernel';
import {
  LogLocked,
  NotACopy,
  noStream,
  openSqliteEventStore,
  openSqliteFeed,
  type EventStoreDbOptions,
} from '@jointly/event-store';
import { allOf, deliveredAfter, exampleAppend, kaffa, linseed, sesame } from '../../contract/example-events';
import { checkpointIn, treeIn } from './copies';
import { Nodes, until, type Log } from '../nodes';
import { startStandIn, type StandIn } from '../stand-in/stand-in';

let standIn: StandIn;
let nodes: Nodes;
beforeEach(async () => {
  standIn = await startStandIn();
  nodes = new Nodes();
});
afterEach(async () => {
  await nodes.discard();
  standIn.stop();
});

const open = (options?: Partial<EventStoreDbOptions>): Promise<Log> => nodes.open(standIn, options);
const newDirectory = (): string => nodes.newDirectory();

describe('The local copy of an EventStoreDB log', () => {
  test('is identical on two servers, even if their subscriptions are repeatedly interrupted', async () => {
    const here = newDirectory();
    const there = newDirectory();
    const one = await open({ directory: here });
    const other = await open({ directory: there });
    for (let at = -1; at < 40; at++) {
      await Promise.all([one.append(exampleAppend(sesame, at)), other.append(exampleAppend(linseed, at))]);
      if (at % 10 === 5) standIn.cutSubscriptions('unavailable');
      if (at % 10 === 7) standIn.log.writeSystemEvent();
    }
    const places = await allOf(one.readAssociation(kaffa));
    expect(places).toHaveLength(82);
    expect(await allOf(other.readAssociation(kaffa))).toEqual(places);
    await Promise.all([one.close(), other.close()]);
    expect(treeIn(here)).toEqual(treeIn(there));
  });

  test('has the same Merkle tree as a SQLite log of the same events', async () => {
    const here = newDirectory();
    const embedded = newDirectory();
    const log = await open({ directory: here });
    const sqlite = await openSqliteEventStore({ directory: embedded, clock: 'controlled' });
    for (const store of [log, sqlite])
      for (const stream of [sesame, linseed]) await store.append(exampleAppend(stream, noStream, 5));
    const leaves = async (reader: Pick<Log, 'readAssociation'>): Promise<string[]> =>
      (await allOf(reader.readAssociation(kaffa))).map((event) => leafBody(event));
    expect(await leaves(log)).toEqual(await leaves(sqlite));
    await Promise.all([log.close(), sqlite.close()]);
    expect(treeIn(here)).toEqual(treeIn(embedded));
  });

  test('continues after a restart, and is rebuilt if it is lost or belongs to another log', async () => {
    const directory = newDirectory();
    const log = await open({ directory });
    await log.append(exampleAppend(sesame, noStream, 3));
    await deliveredAfter(log);
    await log.close();

    const other = await startStandIn();
    const elsewhere = await open({ url: other.url, directory });
    expect((await deliveredAfter(elsewhere)).events).toEqual([]);
    await elsewhere.close();
    other.stop();

    const again = await open({ directory });
    expect((await deliveredAfter(again)).events).toHaveLength(3);
  });

  test('refuses to open after EventStoreDB lost events, until the operator confirms a restore', async () => {
    const directory = newDirectory();
    const log = await open({ directory });
    await log.append(exampleAppend(sesame, noStream, 3));
    await deliveredAfter(log);
    await log.close();
    const tree = treeIn(directory);
    standIn.log.restoreTo(standIn.log.records.length - 2);
    await expect(open({ directory })).rejects.toThrow(/ 2 events are only in this server’s copy/);
    const again = await open({ directory, restored: true });
    expect((await deliveredAfter(again)).events).toHaveLength(1);
    const aside = readdirSync(directory).filter((name) => name.startsWith('before-'));
    expect(aside.map((name) => treeIn(join(directory, name)))).toEqual([tree]);
  });

  test('refuses a directory that holds an embedded log', async () => {
    const directory = newDirectory();
    const embedded = await openSqliteEventStore({ directory, clock: 'controlled' });
    await embedded.append(exampleAppend(sesame));
    await embedded.close();
    await expect(open({ directory })).rejects.toThrow(NotACopy);
    const again = await openSqliteEventStore({ directory, clock: 'controlled' });
    expect(await allOf(again.readStream(sesame))).toHaveLength(1);
    await again.close();
  });

  test('throws LogLocked if it is opened a second time', async () => {
    const directory = newDirectory();
    await open({ directory });
    await expect(open({ directory })).rejects.toThrow(LogLocked);
  });

  test('advances its checkpoint even while only other programs’ events are written', async () => {
    const directory = newDirectory();
    const log = await open({ directory });
    await log.append(exampleAppend(sesame));
    await deliveredAfter(log);
    for (let n = 0; n < 5; n++) standIn.log.writeSystemEvent();
    const last = standIn.log.records.at(-1)!.position;
    await until(() => checkpointIn(directory) === last);
  });

  test('ignores the invalid checkpoint that version 24.10.0 can send', async () => {
    standIn.stop();
    standIn = await startStandIn({ version: '24.10.0' });
    standIn.faults.brokenCheckpoint = true;
    const directory = newDirectory();
    const log = await open({ directory });
    await deliveredAfter(log);
    standIn.cutSubscriptions('unavailable');
    await log.append(exampleAppend(sesame, noStream, 2));
    expect((await deliveredAfter(log)).events).toHaveLength(2);
    await log.close();
    expect(checkpointIn(directory)).toBeLessThan(2n ** 63n);
  });

  test('stores an event that is delivered twice only once, without resubscribing', async () => {
    const errors: string[] = [];
    const log = await open({ onStatus: ({ error }) => error && errors.push(error) });
    standIn.faults.deliveries = 2;
    await log.append(exampleAppend(sesame, noStream, 5));
    expect((await deliveredAfter(log)).events).toHaveLength(5);
    expect(errors).toEqual([]);
  });

  test('copies both events if EventStoreDB holds one event id in two streams', async () => {
    const log = await open();
    const append = exampleAppend(sesame, noStream);
    const elsewhere = {
      ...append,
      stream: linseed,
      events: append.events.map((event) => ({ ...event, stream: linseed })),
    };
    for (const each of [append, elsewhere]) await log.append(each);
    for (const copy of [log, await open()]) expect((await deliveredAfter(copy)).events).toHaveLength(2);
  });

  test('can be read through a separate SQLite feed, which delivers the same events', async () => {
    const directory = newDirectory();
    const log = await open({ directory });
    await log.append(exampleAppend(sesame, noStream, 2));
    await deliveredAfter(log);
    const feed = openSqliteFeed(directory);
    expect(feed.identity).toEqual(log.identity);
    expect((await deliveredAfter(feed)).events).toEqual((await deliveredAfter(log)).events);
    await feed.close();
  });
});
