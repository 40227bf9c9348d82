import { noStream, type EventStoreDbOptions } from '@jointly/event-store';
import { allOf, deliveredAfter, exampleAppend, kaffa, linseed, purchase, sesame } from '../../contract/example-events';
import { passOver } from './copies';
import { Nodes, until, type Log } from '../nodes';
import { startStandIn, type StandIn } from '../stand-in/stand-in';

// A server with a defect leaves events out of its feed. Nothing that it acknowledged may be missing from what is read.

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

const open = (options?: Partial<EventStoreDbOptions>): Promise<Log> =>
  nodes.open(standIn, { callTimeout: 30_000, ...options });

/** Stream and revision of what a new reader is given, in the order of the server's log where all is well. */
const read = async (log: Log): Promise<string[]> =>
  (await deliveredAfter(log)).events.map(({ stream, revision }) => `${stream}/${revision}`);
const written = (): string[] =>
  standIn.log.records
    .filter(({ stream }) => stream.startsWith('bulkPurchase-'))
    .map(({ stream, revision }) => `${stream}/${revision}`);

describe('An acknowledged event that the EventStoreDB subscription skips', () => {
  test('is fetched again before later events are copied, also if its stream gets no more events', async () => {
    const repairs: string[] = [];
    const log = await open({ onMended: (repair) => repairs.push(repair) });
    await until(() => log.status().state === 'running');
    standIn.faults.withhold = 1;
    await log.append(exampleAppend(sesame));
    await log.append(exampleAppend(linseed));
    expect(await read(log)).toEqual([`${sesame}/0`, `${linseed}/0`]);
    await until(() => repairs.length > 0);
    expect(repairs).toEqual([expect.stringContaining('left an event out')]);
  });

  test('is always fetched again, also with concurrent writers and repeated gaps', async () => {
    const log = await open();
    await until(() => log.status().state === 'running');
    const writer = async (id: number): Promise<void> => {
      for (let at = noStream; at < 11; at++) {
        if ((at + id) % 4 === 0) standIn.faults.withhold = 1;
        await log.append(exampleAppend(purchase(`w${id}`), at));
      }
    };
    await Promise.all(Array.from({ length: 5 }, (_, id) => writer(id)));
    const copied = await allOf(log.readAssociation(kaffa));
    expect(copied.map(({ stream, revision }) => `${stream}/${revision}`)).toEqual(written());
    expect(written()).toHaveLength(60);
    expect(copied.map(({ sequence }) => sequence)).toEqual(copied.map((_, index) => index + 1));
  });

  test('stops the local copy until a restart if later events were already copied', async () => {
    const directory = nodes.newDirectory();
    const log = await open({ directory });
    await until(() => log.status().state === 'running');
    standIn.faults.withhold = 1;
    standIn.faults.delay = 10_000;
    const late = log.append(exampleAppend(sesame));
    await until(() => standIn.log.streams.has(sesame));
    standIn.faults.delay = 0;
    await log.append(exampleAppend(linseed));
    await late;
    await until(() => log.status().state === 'stopped');
    expect(log.status().error).toMatch(/lacks revision 0 of bulkPurchase-kaffa\.sesame.*move log-copy\//);
    await log.close();
    const again = await open({ directory });
    expect(await read(again)).toEqual(written());
  });

  test('is fetched again also if its acknowledgement was lost and it was found by reading', async () => {
    const log = await open();
    await until(() => log.status().state === 'running');
    standIn.faults.withhold = 1;
    standIn.faults.onAppend('drop the answer');
    await log.append(exampleAppend(sesame));
    await log.append(exampleAppend(linseed));
    expect(await read(log)).toEqual(written());
  });
});

// A node that looks for what it lacks whenever the feed is silent may have it before anything follows: these don't look.
describe('An event written by another server that the EventStoreDB subscription has skipped', () => {
  test('is fetched when the copy is opened, if it comes after the copy’s last event', async () => {
    const directory = nodes.newDirectory();
    const log = await open({ directory });
    const other = await open();
    await log.append(exampleAppend(sesame));
    await read(log);
    await log.close();
    const { position } = await other.append(exampleAppend(linseed));
    passOver(directory, position);
    expect(await read(await open({ directory }))).toEqual(written());
  });

  test('makes the local copy rebuild itself at the next start if later events were already copied', async () => {
    const directory = nodes.newDirectory();
    const log = await open({ directory, quiet: 60_000 });
    const other = await open();
    await Promise.all([log, other].map((node) => until(() => node.status().state === 'running')));
    standIn.faults.withhold = 2; // one for each node; the other one knows that it is owed it
    await other.append(exampleAppend(sesame));
    await until(() => standIn.faults.withhold === 0);
    await other.append(exampleAppend(linseed));
    expect(await read(log)).toEqual([`${linseed}/0`]);
    await log.close();
    const reports: string[] = [];
    const again = await open({ directory, onMended: (what) => reports.push(what) });
    expect(await read(again)).toEqual(written());
    expect(reports).toEqual([expect.stringMatching(/is made again.*delete read/)]);
  });

  test('is fetched again even if the local copy’s connection failed many times before', async () => {
    const log = await open({ quiet: 60_000 });
    const other = await open();
    await Promise.all([log, other].map((node) => until(() => node.status().state === 'running')));
    standIn.faults.onSubscribe('refuse', 14); // 7 for each node
    standIn.faults.withhold = 2;
    standIn.cutSubscriptions('unavailable');
    await until(() => log.status().failedAttempts >= 7);
    await other.append(exampleAppend(sesame));
    await until(() => standIn.faults.withhold === 0);
    await other.append(exampleAppend(sesame, 0));
    expect(await read(log)).toEqual([`${sesame}/0`, `${sesame}/1`]);
  });

  test('stops the copy with an error when a later event of its stream arrives', async () => {
    const log = await open({ quiet: 60_000 });
    const other = await open();
    await Promise.all([log, other].map((node) => until(() => node.status().state === 'running')));
    standIn.faults.withhold = 2;
    await other.append(exampleAppend(sesame));
    await until(() => standIn.faults.withhold === 0);
    await other.append(exampleAppend(linseed, noStream, 310)); // more than is compared when it subscribes again
    await read(log);
    await other.append(exampleAppend(sesame, 0));
    await until(() => log.status().state === 'stopped');
    expect(log.status().error).toMatch(/gave revision 1 of bulkPurchase-kaffa\.sesame where 0 was due/);
  });
});
