import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { noStream } from '@jointly/event-store';
import { exampleAppend, exampleEvent, kaffa, linseed, sesame } from '../../contract/example-events';
import { FrozenNetwork } from './frozen-network';
import { Nodes, until } from '../nodes';
import { RemoteNode } from './remote-node';
import { startStandIn, type StandIn } from '../stand-in/stand-in';

let standIn: StandIn;
beforeEach(async () => {
  standIn = await startStandIn();
});
afterEach(() => standIn.stop());

describe('A network path to EventStoreDB that accepts connections but passes no data', () => {
  let network: FrozenNetwork;
  let directory: string;
  const times = { clock: 'controlled' as const, callTimeout: 3_000, patience: 10_000, quiet: 200 };
  beforeEach(async () => {
    directory = await mkdtemp(join(tmpdir(), 'jointly-frozen-'));
    network = new FrozenNetwork(standIn);
    await network.open();
  });
  afterEach(async () => {
    network.close();
    await rm(directory, { recursive: true });
  });

  test('makes calls time out, and an append is stored once when the network is back', async () => {
    const node = await RemoteNode.open({ url: network.url, directory, ...times });
    await node.append(exampleAppend(sesame));
    network.freeze();
    await Promise.all([
      expect(node.append(exampleAppend(sesame, 0))).rejects.toThrow('OutcomeUnknown'),
      expect(node.stream(sesame)).rejects.toThrow('LogUnreachable'),
      expect(node.association(kaffa)).rejects.toThrow('LogUnreachable'),
    ]);
    expect(node.alive).toBe(true);
    expect(await node.status()).toMatchObject({ state: 'retrying', error: expect.any(String) as string });
    network.thaw();
    expect(await node.append(exampleAppend(sesame, 0))).toMatchObject({ revision: 1 });
    expect((await node.association(kaffa)).map(({ revision }) => revision)).toEqual([0, 1]);
    await node.close();
  });

  test('makes an attempt to open the log time out instead of hanging', async () => {
    network.freeze();
    await expect(RemoteNode.open({ url: network.url, directory, ...times })).rejects.toThrow('LogUnreachable');
  });
});

describe('An EventStoreDB node that is no longer the leader', () => {
  let nodes: Nodes;
  beforeEach(() => (nodes = new Nodes()));
  afterEach(() => nodes.discard());

  test('names the new leader, where appends and the feed continue', async () => {
    const leader = await startStandIn({ log: standIn.log });
    const log = await nodes.open(standIn);
    await log.append(exampleAppend(sesame));
    standIn.faults.leaderIsNow = leader;
    expect(await log.append(exampleAppend(sesame, 0))).toMatchObject({ revision: 1 });
    expect(leader.calls.append).toBe(1);
    await log.append(exampleAppend(linseed, noStream, 2));
    expect(leader.calls.append).toBe(2);
    standIn.stop();
    await until(() => log.status().state === 'running' && leader.subscriptions.size === 1);
    await log.append(exampleAppend(linseed, 1));
    const events = [];
    for await (const page of log.readAssociation(kaffa)) events.push(...page);
    expect(events).toHaveLength(5);
    leader.stop();
  });
});

test('an event with a BigInt is refused before it reaches the EventStoreDB client, which would hang on it', async () => {
  const nodes = new Nodes();
  const log = await nodes.open(standIn);
  const event = exampleEvent(sesame, 0);
  const spoilt = [
    { ...event, data: { quantity: 5n } },
    { ...event, data: { deep: [{ quantity: 5n }] } },
    { ...event, metadata: { ...event.metadata, position: 5n } },
  ] as unknown as (typeof event)[];
  for (const events of spoilt.map((event) => [event]))
    await expect(log.append({ stream: sesame, expected: noStream, events })).rejects.toThrow(/bigint/i);
  expect(standIn.calls.append).toBe(1); // the log's identity
  expect(await log.append(exampleAppend(sesame))).toMatchObject({ revision: 0, duplicate: false });
  await nodes.discard();
});
