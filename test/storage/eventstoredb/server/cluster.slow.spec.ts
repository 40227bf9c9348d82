import { LogRefused, LogUnreachable, OutcomeUnknown } from '@jointly/event-store';
import { deliveredAfter, exampleAppend, sesame } from '../../contract/example-events';
import { isComplete, Nodes, until } from '../nodes';
import { startCluster, type StandIn } from '../stand-in/stand-in';

let servers: Nodes;
let cluster: Awaited<ReturnType<typeof startCluster>>;
let first: StandIn;
let second: StandIn;
let third: StandIn;

beforeEach(async () => {
  servers = new Nodes();
  cluster = await startCluster();
  [first, second, third] = cluster.nodes;
});

afterEach(async () => {
  cluster.stop();
  await servers.discard();
});

const open = (options: Parameters<Nodes['open']>[1] = {}) => servers.open(first, { url: cluster.url, ...options });

describe('A server on an EventStoreDB cluster of three nodes', () => {
  it('keeps working when another node becomes the leader', async () => {
    const log = await open();
    await log.append(exampleAppend(sesame));
    cluster.leader = second;
    expect((await log.append(exampleAppend(sesame, 0))).revision).toBe(1);
    expect(second.calls.append).toBeGreaterThan(0);
  });

  it('keeps working when the leader dies and another is elected', async () => {
    const log = await open();
    await log.append(exampleAppend(sesame));
    first.stop();
    cluster.leader = third;
    expect((await log.append(exampleAppend(sesame, 0))).revision).toBe(1);
    expect(third.calls.append).toBeGreaterThan(0);
  });

  it('goes back to the former leader if the others are lost and the operator runs it alone', async () => {
    const log = await open({ patience: 10_000 });
    cluster.leader = second;
    await log.append(exampleAppend(sesame));
    for (const node of [second, third]) node.stop();
    first.cluster = { nodes: [first], leader: first };
    expect((await log.append(exampleAppend(sesame, 0))).revision).toBe(1);
  });

  it.each(['kurrentdb', 'kurrentdb+discover'])('finds the leader by an address that begins with %s', async (scheme) => {
    const log = await open({ url: second.url.replace('esdb', scheme) });
    expect((await log.append(exampleAppend(sesame))).revision).toBe(0);
    expect(first.calls.append).toBeGreaterThan(0);
  });

  it('says that no leader is elected if it can’t start for that reason', async () => {
    cluster.leader = undefined;
    await expect(open({ patience: 1_000 })).rejects.toThrow(/no node names a leader/);
  });
});

describe('While a node of an EventStoreDB cluster hangs or is slow', () => {
  /** No time limit ends during a test, so only an answer of another node can help. */
  const endless = { callTimeout: 3_600_000, quiet: 3_600_000 };

  it.each([
    ['names all nodes', () => cluster.url],
    ['names only this node, to discover the others', () => first.url.replace('esdb', 'esdb+discover')],
  ])('a waiting append and the local copy continue at the new leader, if the address %s', async (_, url) => {
    const log = await open({ url: `${url()}&keepAliveInterval=3600000`, ...endless });
    await log.append(exampleAppend(sesame));
    await isComplete(log);
    first.faults.hanging = true;
    const questions = second.calls.gossip;
    const waiting = log.append(exampleAppend(sesame, 0));
    // The others still name the leader that hangs.
    await until(() => second.calls.gossip > questions + 1);
    cluster.leader = third;
    expect((await waiting).revision).toBe(1);
    expect((await deliveredAfter(log)).events).toHaveLength(2);
  });

  it('a server does not go back to the former leader, which wakes up and thinks that it still leads', async () => {
    const log = await open({ url: `${cluster.url}&gossipTimeout=1`, ...endless });
    first.faults.hanging = true;
    cluster.leader = third;
    await log.append(exampleAppend(sesame));
    first.cluster = { nodes: cluster.nodes, leader: first };
    first.faults.hanging = false;
    const { append, gossip } = first.calls;
    // While the new leader is slow, all nodes are asked again and again.
    third.faults.delay = 1_200;
    for (let at = 0; first.calls.gossip < gossip + 3 && first.calls.append === append; at++)
      await log.append(exampleAppend(sesame, at));
    expect(first.calls.append).toBe(append);
  });

  it('a server starts without waiting for the hanging node', async () => {
    for (const node of [first, second]) node.faults.hanging = true;
    cluster.leader = third;
    const log = await open({ url: `${cluster.url}&gossipTimeout=60`, ...endless });
    expect((await log.append(exampleAppend(sesame))).revision).toBe(0);
  });

  it('a server keeps using a leader that answers slowly, and sends its append only once', async () => {
    const errors: string[] = [];
    const log = await open({ ...endless, onStatus: ({ error }) => error && errors.push(error) });
    await isComplete(log);
    const { append } = first.calls;
    first.faults.delay = 1_500;
    await log.append(exampleAppend(sesame));
    expect({ appends: first.calls.append - append, errors }).toEqual({ appends: 1, errors: [] });
  });
});

describe('On an overloaded EventStoreDB cluster', () => {
  async function openWithEvents() {
    const log = await open({ callTimeout: 1_000, patience: 30_000, quiet: 60_000 });
    await log.append(exampleAppend(sesame, -1, 200));
    await isComplete(log);
    return log;
  }

  it.each([
    ['takes longer than all time limits', { eventDelay: 20 }],
    ['is cut after 60 events', { eventDelay: 1, cutReadsAfter: 60 }],
  ])('the local copy continues at a new leader, although each long read %s', async (_, faults) => {
    const log = await openWithEvents();
    Object.assign(third.faults, faults);
    first.stop();
    cluster.leader = third;
    await log.append(exampleAppend(sesame, 199));
    expect((await deliveredAfter(log)).events).toHaveLength(201);
  });

  it('a slow read of a stream finishes', async () => {
    const log = await openWithEvents();
    first.faults.eventDelay = 20;
    const events = [];
    for await (const page of log.readStream(sesame)) events.push(...page);
    expect(events).toHaveLength(200);
  });
});

describe('While freshly started EventStoreDB nodes deny access to everybody but administrators', () => {
  it('a command waits until access is granted, and is recorded once', async () => {
    const log = await open();
    first.faults.denying = true;
    const { append } = first.calls;
    const waiting = log.append(exampleAppend(sesame));
    await until(() => first.calls.append > append);
    const { read } = first.calls;
    await until(() => first.calls.read > read + 3);
    first.faults.denying = false;
    expect((await waiting).revision).toBe(0);
    expect(cluster.log.streams.get(sesame)).toHaveLength(1);
  });

  it('a starting server keeps retrying beyond the request timeout, and opens the log once access is granted', async () => {
    first.faults.denying = true;
    const starting = open({ patience: 1_000 });
    // In its first second, a call is tried 6 times.
    await Promise.race([starting, until(() => first.calls.read > 12)]);
    first.faults.denying = false;
    expect((await starting).identity.restoreEpoch).toBe(0);
  });
});

describe('If the EventStoreDB user permanently lacks rights', () => {
  const namesRights = /may read \$all and may read and write/;

  it('a server fails to start, and the error names the missing rights', async () => {
    first.faults.denying = true;
    const starting = open({ patience: 500, accessPatience: 1_000 });
    await expect(starting).rejects.toThrow(LogRefused);
    await expect(starting).rejects.toThrow(namesRights);
  });

  it('a running server reports the missing rights, refuses requests, and works again once they are granted', async () => {
    const denials: string[] = [];
    const log = await open({ patience: 1_000, accessPatience: 0, onDenied: (why) => denials.push(why) });
    first.faults.denying = true;
    await expect(log.head()).rejects.toThrow(LogUnreachable);
    await expect(log.append(exampleAppend(sesame))).rejects.toThrow(OutcomeUnknown);
    expect(denials).toEqual([expect.stringMatching(namesRights), expect.stringMatching(namesRights)]);
    await until(() => namesRights.test(log.status().error ?? ''));
    first.faults.denying = false;
    expect((await log.append(exampleAppend(sesame))).revision).toBe(0);
    await isComplete(log);
  });
});
