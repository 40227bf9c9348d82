import { join } from 'node:path';
import { scavengeKeys } from '@jointly/event-store';
import { openSharedKeys, type SharedKeys } from '@jointly/privacy';
import { kaffa } from '../../contract/example-events';
import { jointly } from '../../../support/harness/command-line';
import { Nodes, until } from '../nodes';
import { startCluster, startStandIn } from '../stand-in/stand-in';

test('A key that one server creates while another erases its person is still reported as destroyed after an EventStoreDB scavenge', async () => {
  const standIn = await startStandIn();
  const nodes = new Nodes();
  const masterKey = Buffer.alloc(32, 1);
  const opened: SharedKeys[] = [];
  const server = async (): Promise<SharedKeys> => {
    let keys!: SharedKeys;
    const directory = join(nodes.newDirectory(), 'keys');
    await nodes.open(standIn, {
      openKeys: async (records, isNew) => (keys = await openSharedKeys(records, { directory, masterKey, isNew })),
    });
    opened.push(keys);
    return keys;
  };
  try {
    const one = await server();
    const other = await server();
    one.store.destroy(kaffa, 'person');
    const { id } = other.store.keyFor(kaffa, 'person');
    await one.settled();
    await other.settled();
    expect(await scavengeKeys(standIn.url, () => undefined)).toEqual([]);
    expect((await server()).store.find(id)).toBe('destroyed');
  } finally {
    await nodes.discard();
    for (const { store } of opened) store.close();
    standIn.stop();
  }
});

test('A scavenge that is interrupted while it writes the keys again continues where it was', async () => {
  const standIn = await startStandIn();
  for (let id = 0; id < 600; id++)
    standIn.log.writeSystemEvent('log-keys', 'KeyKept', { association: kaffa, subject: id, id, wrapped: 'key' });
  standIn.faults.onAppend(undefined);
  standIn.faults.onAppend('drop the answer');
  expect(await scavengeKeys(standIn.url, () => undefined)).toEqual([]);
  expect(standIn.log.truncatedBefore('log-keys')).toBe(600);
  expect(standIn.log.streams.get('log-keys')).toHaveLength(1_200);
});

describe('An operator who scavenges three EventStoreDB nodes to remove an erased person’s key', () => {
  let cluster: Awaited<ReturnType<typeof startCluster>>;
  const secret = 'the key of an erased person';

  beforeEach(async () => {
    cluster = await startCluster();
    for (const wrapped of [secret, null])
      cluster.log.writeSystemEvent('log-keys', 'KeyKept', { association: kaffa, subject: 'person', id: 'k', wrapped });
  });
  afterEach(() => cluster.stop());

  const scavenge = (url = cluster.url) => jointly('.', ['store', 'scavenge'], { JOINTLY_EVENT_STORE_URL: url });
  const isOnADisk = (): boolean => cluster.log.records.some(({ data }) => Buffer.from(data).includes(secret));

  it('sees one node after the other finish, and no disk has the key when the command ends', async () => {
    const { code, out } = await scavenge();
    expect({ code, isOnADisk: isOnADisk() }).toEqual({ code: 0, isOnADisk: false });
    const steps = cluster.nodes.flatMap(({ port }, at) =>
      ['run 1 has started', 'run 2 has started', 'done'].map(
        (step) => `Node ${at + 1} of 3, 127.0.0.1:${port}: ${step}.`,
      ),
    );
    expect(out.trim().split('\n')).toEqual([...steps, 'No node has the keys of erased people on its disk any more.']);
  });

  it('reaches all nodes by an address that names one of them', async () => {
    const { code } = await scavenge(cluster.nodes[1].url.replace('esdb', 'kurrentdb'));
    expect({ code, isOnADisk: isOnADisk() }).toEqual({ code: 0, isOnADisk: false });
  });

  it('removes the key from a node that missed a scavenge, and whose last one was interrupted', async () => {
    const [first, second] = cluster.nodes;
    first.scavenger.results.push('Interrupted');
    for (const node of [first, second, second]) await node.scavenger.run();
    expect({ code: (await scavenge()).code, isOnADisk: isOnADisk() }).toEqual({ code: 0, isOnADisk: false });
  });

  it('waits for a scavenge that is running already, and repeats one that fails', async () => {
    const [first, second] = cluster.nodes;
    first.scavenger.held = until(() => first.scavenger.requests >= 6);
    void first.scavenger.run();
    second.scavenger.results.push('Success', 'Errored');
    const { code, out } = await scavenge();
    expect({ code, isOnADisk: isOnADisk() }).toEqual({ code: 0, isOnADisk: false });
    expect(out.match(/waiting for another scavenge/g)).toHaveLength(1);
  });

  it('is told which nodes did not finish and why, and the others are scavenged', async () => {
    const [first, second, third] = cluster.nodes;
    first.scavenger.results.push('Errored', 'Errored', 'Errored');
    second.scavenger.results.push('Stopped');
    const { code, out, err } = await scavenge();
    expect({ code, isOnADisk: isOnADisk() }).toEqual({ code: 1, isOnADisk: true });
    expect(out).toContain(`${first.port}: not finished: 3 runs have failed. No space left.`);
    expect(out).toContain(`${second.port}: not finished: somebody has stopped the scavenge.`);
    expect(out).toContain(`${third.port}: done.`);
    expect(err).toContain(`may still be on the disks of 127.0.0.1:${first.port}, 127.0.0.1:${second.port}.`);
  });

  it('is told if a node is down, and no node is scavenged', async () => {
    const down = cluster.nodes[1];
    down.stop();
    const steps: string[] = [];
    expect(await scavengeKeys(cluster.url, (step) => steps.push(step), 1_000)).toHaveLength(3);
    expect(steps).toEqual([expect.stringContaining(`127.0.0.1:${down.port} can’t be reached`)]);
    expect(cluster.nodes.map(({ scavenger }) => scavenger.requests)).toEqual([0, 0, 0]);
  });

  it('is asked to name all nodes if the cluster lists only two because the third has long been down', async () => {
    const [first, second, third] = cluster.nodes;
    third.stop();
    for (const node of [first, second]) node.cluster = { nodes: [first, second], leader: first };
    const { code, err } = await scavenge(first.url.replace('esdb', 'esdb+discover'));
    expect({ code, err }).toEqual({ code: 1, err: expect.stringMatching(/knows 2 nodes.*Name all nodes/) as string });
    expect(cluster.nodes.map(({ scavenger }) => scavenger.requests)).toEqual([0, 0, 0]);
  });

  it('is told at once if the database user lacks an administrator’s rights', async () => {
    for (const node of cluster.nodes) node.faults.denying = true;
    expect(await scavenge()).toMatchObject({ code: 1, err: expect.stringMatching(/only an administrator/) as string });
  });
});
