import { exampleAppend, sesame } from '../../contract/example-events';
import { isComplete, Nodes } from '../nodes';
import { startStandIn, type StandIn } from '../stand-in/stand-in';

const patient = { callTimeout: 5_000 };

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

describe('Jointly’s last event in an EventStoreDB that other programs write to', () => {
  test('is found in a few reads behind 10,000 foreign events', async () => {
    const first = await nodes.open(standIn, patient);
    const { position } = await first.append(exampleAppend(sesame));
    await first.close();
    standIn.log.writeSystemEvents(10_000);
    const before = standIn.calls.read;
    const log = await nodes.open(standIn, { ...patient, quiet: 60_000 });
    expect(await log.head()).toBe(position);
    expect(standIn.calls.read - before).toBeLessThan(70);
  });

  test('is found at startup and later, even if the search takes longer than the timeout', async () => {
    const first = await nodes.open(standIn, patient);
    await first.append(exampleAppend(sesame));
    await first.close();
    standIn.log.writeSystemEvents(5_000);
    // The search takes 24 reads, and so more than the patience. The copy does not help it.
    standIn.faults.readDelay = 200;
    standIn.faults.silence = true;
    const log = await nodes.open(standIn, { callTimeout: 2_000, patience: 1_000, quiet: 60_000 });
    expect(await log.head()).toBe(standIn.log.streams.get(sesame)![0]!.position);
    standIn.log.writeSystemEvents(3_000);
    expect(await log.head()).toBe(standIn.log.streams.get(sesame)![0]!.position);
  });

  test('is found with a single read if an earlier search has already passed the other programs’ events', async () => {
    const log = await nodes.open(standIn, { ...patient, quiet: 60_000 });
    const { position } = await log.append(exampleAppend(sesame));
    await isComplete(log);
    standIn.log.writeSystemEvents(5_000);
    await log.head();
    const before = standIn.calls.read;
    expect(await log.head()).toBe(position);
    expect(standIn.calls.read - before).toBe(1);
  });

  test('is returned up to date to ten concurrent callers in fewer than ten reads', async () => {
    const log = await nodes.open(standIn, { ...patient, quiet: 60_000 });
    await isComplete(log);
    standIn.faults.delay = 50;
    const before = standIn.calls.read;
    const early = log.head();
    const { position } = await log.append(exampleAppend(sesame));
    const heads = await Promise.all(Array.from({ length: 10 }, () => log.head()));
    expect(heads).toEqual(heads.map(() => position));
    await early;
    expect(standIn.calls.read - before).toBeLessThan(heads.length);
  });
});
