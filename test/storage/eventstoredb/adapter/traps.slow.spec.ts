import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { leafBody, type StoredEvent } from '@jointly/kernel';
import {
  ClockMismatch,
  ForeignEvent,
  InvalidEventStoreUrl,
  LogRefused,
  LogUnreachable,
  noStream,
  OutcomeUnknown,
  Overloaded,
  RevisionConflict,
  type Append,
  type EventStoreDbOptions,
} from '@jointly/event-store';
import {
  allOf,
  deliveredAfter,
  exampleAppend,
  exampleEvent,
  linseed,
  purchase,
  sesame,
} from '../../contract/example-events';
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

/** For what never answers. */
const hurried = { callTimeout: 300, patience: 600 };
const open = (options?: Partial<EventStoreDbOptions>): Promise<Log> => nodes.open(standIn, options);
const newDirectory = (): string => nodes.newDirectory();

/** The same command as another node decided it: the same ids, another salt. */
const decidedElsewhere = ({ events, ...append }: Append): Append => ({
  ...append,
  events: events.map((event) => ({ ...event, metadata: { ...event.metadata, salt: 'BBBBBBBBBBBBBBBBBBBBBB' } })),
});

describe('Appending to EventStoreDB with lost or repeated answers', () => {
  test('an append whose answer got lost is found by reading, and reported as a repeat', async () => {
    const log = await open();
    standIn.faults.onAppend('drop the answer');
    const result = await log.append(exampleAppend(sesame, noStream, 2));
    expect(result).toEqual({ revision: 1, position: await log.head(), duplicate: true });
  });

  test('an append whose answer is lost succeeds, although others appended after it', async () => {
    const log = await open();
    const other = await open();
    standIn.faults.onAppend('stall after commit');
    const stalled = log.append(exampleAppend(sesame, noStream, 2));
    await until(() => standIn.log.streams.has(sesame));
    await other.append(exampleAppend(sesame, 1, 1));
    expect(await stalled).toMatchObject({ revision: 1 });
  });

  test('an unanswered append is a conflict if another event took its revision', async () => {
    // The other one writes before this one has waited in vain.
    const log = await open({ callTimeout: 10_000 });
    const other = await open();
    standIn.faults.onAppend('stall');
    const late = expect(log.append(exampleAppend(sesame, noStream, 1, 'late'))).rejects.toThrow(RevisionConflict);
    await until(() => standIn.faults.pending === 0);
    await other.append(exampleAppend(sesame, noStream, 1, 'first'));
    await late;
  });

  test('an append that is never answered throws OutcomeUnknown in time', async () => {
    const log = await open({ patience: 10_000 });
    standIn.faults.onAppend('stall', 50);
    await expect(log.append(exampleAppend(sesame))).rejects.toThrow(OutcomeUnknown);
  });

  test('the same command from a second node is reported as a duplicate, and the first node’s events stay', async () => {
    const log = await open();
    const other = await open();
    const append = exampleAppend(sesame, noStream, 2);
    await log.append(append);
    expect(await other.append(decidedElsewhere(append))).toMatchObject({ revision: 1, duplicate: true });
    expect(await allOf(other.readStream(sesame))).toEqual(append.events);
  });

  test('a repeated append is reported as a duplicate, also after later events and a restart', async () => {
    const log = await open({ callTimeout: 60_000 });
    const append = exampleAppend(sesame, noStream, 2);
    const first = await log.append(append);
    await log.append(exampleAppend(sesame, 1, 1));
    await standIn.restart();
    // An append on the broken connection would fail, and be found by reading instead. This one makes a new connection.
    await log.append(exampleAppend(linseed));
    expect(await log.append(append)).toEqual({ ...first, duplicate: true });
  });
});

describe('An EventStoreDB server that does not answer', () => {
  test('makes a read fail with LogUnreachable after the timeout', async () => {
    const log = await open({ patience: 10_000 });
    standIn.faults.onRead('stall', 50);
    const reading = allOf(log.readStream(sesame));
    await expect(reading).rejects.toThrow(LogUnreachable);
    const cause = { message: expect.stringContaining('nothing came within 2000 ms') as string };
    await expect(reading).rejects.toMatchObject({ cause });
  });

  test('makes opening the log fail with LogUnreachable after the timeout', async () => {
    standIn.faults.onRead('stall', 50);
    await expect(open(hurried)).rejects.toThrow(LogUnreachable);
  });

  test('makes opening the log fail with LogUnreachable if it is stopped', async () => {
    const { url } = standIn;
    standIn.stop();
    await expect(open({ url, ...hurried })).rejects.toThrow(LogUnreachable);
    await standIn.start();
  });
});

describe('Credentials for EventStoreDB', () => {
  test('a TLS server accepts the right password, and a wrong one gives LogRefused without showing it', async () => {
    const directory = newDirectory();
    const key = join(directory, 'key.pem');
    const certificate = join(directory, 'certificate.pem');
    const subject = ['-subj', '/CN=localhost', '-addext', 'subjectAltName=DNS:localhost'];
    const files = ['-keyout', key, '-out', certificate];
    const kind = ['-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:prime256v1', '-nodes', '-days', '2'];
    execFileSync('openssl', ['req', '-x509', ...kind, ...files, ...subject], { stdio: 'ignore' });
    const tls = { certificate: readFileSync(certificate), key: readFileSync(key) };
    const secure = await startStandIn({ tls, login: 'jointly:p@ss:w/rd' });
    const url = (password: string): string =>
      `esdb://jointly:${encodeURIComponent(password)}@localhost:${secure.port}?tlsCAFile=${certificate}`;

    const log = await open({ url: url('p@ss:w/rd') });
    expect(await log.append(exampleAppend(sesame))).toMatchObject({ revision: 0 });
    expect((await deliveredAfter(log)).events).toHaveLength(1);
    const asWritten = await open({ url: url('p@ss:w/rd').replace('p%40ss%3Aw%2Frd', 'p@ss:w/rd') });
    expect((await deliveredAfter(asWritten)).events).toHaveLength(1);

    const wrong = await open({ url: url('wrong') }).catch((fault: Error) => fault);
    expect(wrong).toBeInstanceOf(LogRefused);
    expect((wrong as Error).message).not.toContain('wrong');
    expect((wrong as Error).message).toContain('the user or the password in JOINTLY_EVENT_STORE_URL');
    secure.stop();
  });

  test('a missing certificate file makes opening the log fail with that reason', async () => {
    const url = `esdb://jointly:secret@localhost:${standIn.port}?tlsCAFile=/nowhere/ca.pem`;
    const opening = open({ url, ...hurried });
    const fault = (await opening.catch((error: unknown) => error)) as Error;
    expect(String(fault.cause)).toMatch(/certificate file/);
  });

  test('a connection string that the client would misread is refused before any request', async () => {
    const opening = open({ url: `esdb://admin:p@ss@127.0.0.1:${standIn.port}?tls=false` });
    await expect(opening).rejects.toThrow(InvalidEventStoreUrl);
    expect(standIn.calls.read).toBe(0);
  });
});

describe('The identity record of an EventStoreDB log', () => {
  test('is written once, and every server reads the same identity', async () => {
    const [one, other] = await Promise.all([open(), open()]);
    expect(other.identity).toEqual(one.identity);
    expect(standIn.log.streams.get('log-identity')).toHaveLength(1);
  });

  test('records the kind of clock, so that opening with another throws ClockMismatch', async () => {
    await open();
    await expect(open({ clock: 'wall' })).rejects.toThrow(ClockMismatch);
  });

  test('has restoreEpoch 1 after one LogRestored event', async () => {
    await open();
    const event = { contentType: 'application/json', data: Buffer.from('{}'), metadata: new Uint8Array() };
    standIn.log.append('log-identity', 0, [{ ...event, id: 'a', type: 'LogRestored' }]);
    expect((await open()).identity.restoreEpoch).toBe(1);
  });

  test('gets a new restoreEpoch at each restore, even if the same backup is restored twice', async () => {
    await open();
    const epochs = new Set<number>();
    for (let times = 0; times < 3; times++) {
      const log = await open({ clock: undefined, restored: true });
      epochs.add(log.identity.restoreEpoch);
      await log.close();
      expect((await open()).identity).toEqual(log.identity);
      // The backup knows nothing of it.
      standIn.log.streams.get('log-identity')!.splice(1);
      await until(() => Date.now() > log.identity.restoreEpoch);
    }
    expect(epochs.size).toBe(3);
  });
});

describe('Streams and events that other programs write to EventStoreDB', () => {
  test('streams whose names are not Jointly’s are skipped', async () => {
    const log = await open();
    const event = {
      id: 'a',
      type: 'T',
      contentType: 'application/json',
      data: Buffer.from('{}'),
      metadata: new Uint8Array(),
    };
    standIn.log.append('orders-17', 'any', [event]);
    await log.append(exampleAppend(sesame));
    expect((await deliveredAfter(log)).events).toHaveLength(1);
    expect(await log.head()).toBe((await deliveredAfter(log)).events[0]!.position);
  });

  test('another program’s event in one of Jointly’s streams fails the read, and the error names the stream', async () => {
    const log = await open();
    const event = {
      id: 'a',
      type: 'T',
      contentType: 'application/json',
      data: Buffer.from('{"half'),
      metadata: new Uint8Array(),
    };
    standIn.log.append(sesame, 'no_stream', [event]);
    const reading = allOf(log.readStream(sesame));
    await expect(reading).rejects.toThrow(/bulkPurchase-kaffa\.sesame/);
    await expect(reading).rejects.toThrow(LogRefused);
    expect(new ForeignEvent(sesame, 0n, 'so').message).toContain('a database of its own');
  });
});

test('Two logs on one EventStoreDB server do not see each other’s events', async () => {
  const one = await open({ namespace: 'one.' });
  const other = await open({ namespace: 'other.' });
  expect(one.identity.logId).not.toBe(other.identity.logId);
  await one.append(exampleAppend(sesame, noStream, 2));
  expect(await other.append(exampleAppend(sesame))).toMatchObject({ revision: 0, duplicate: false });
  expect((await deliveredAfter(one)).events).toHaveLength(2);
  expect((await deliveredAfter(other)).events.map(({ sequence }) => sequence)).toEqual([1]);
});

test('appends beyond the queue’s limit are refused as overloaded, and the others are written', async () => {
  const log = await open({ queueLimit: 3 });
  const many = Array.from({ length: 5 }, (_, id) => log.append(exampleAppend(purchase(`p${id}`))));
  const outcomes = await Promise.allSettled(many);
  expect(outcomes.map(({ status }) => status)).toEqual([...Array(3).fill('fulfilled'), ...Array(2).fill('rejected')]);
  expect((outcomes[4] as PromiseRejectedResult).reason).toBeInstanceOf(Overloaded);
  expect(await log.append(exampleAppend(purchase('p4')))).toMatchObject({ revision: 0 });
});

test('Closing an EventStoreDB log waits for appends that are still being written', async () => {
  const log = await open();
  standIn.faults.delay = 100;
  const appends = [sesame, linseed].map((stream) => log.append(exampleAppend(stream)));
  await log.close();
  await expect(Promise.all(appends)).resolves.toHaveLength(2);
});

test('an event with unusual characters and keys is read back unchanged', async () => {
  const log = await open();
  const note = '\u{1F33E} ቡና "\\"  line\u2028end';
  const event: StoredEvent = { ...exampleEvent(sesame, 0), data: { note, '': [null, { deep: [-1, 0] }], __proto_: 1 } };
  await log.append({ stream: sesame, expected: noStream, events: [event] });
  expect((await allOf(log.readStream(sesame))).map(leafBody)).toEqual([leafBody(event)]);
});
