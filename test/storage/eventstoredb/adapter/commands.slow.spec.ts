import { coin, village, openVillageLog } from '@jointly/event-store/testing';
import { isComplete, Nodes, type Log } from '../nodes';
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

const { node } = openVillageLog();
const openLog = (): Promise<Log> => nodes.open(standIn, { callTimeout: 5_000, quiet: 60_000 });
const open = async () => node(await openLog());
const keeper = (key: string, name: string) => ({ ...coin(key), type: 'NameShelf', data: { keeper: name } });

describe('a command on a log that several servers write to', () => {
  it('needs only one read and one append in EventStoreDB', async () => {
    const log = await openLog();
    const executor = node(log);
    await executor.execute(coin('first'));
    await isComplete(log);
    const { read, append } = standIn.calls;
    await executor.execute({ ...coin('second'), type: 'FillJars', data: { jar: 'b', like: ['a', 'c', 'd'] } });
    expect([standIn.calls.read - read, standIn.calls.append - append]).toEqual([1, 1]);
  });

  it('needs no read in EventStoreDB if the request already knows the log’s last position', async () => {
    const log = await openLog();
    const one = node(log);
    await one.execute(coin('first'));
    await isComplete(log);
    const asOf = await one.head();
    const { read } = standIn.calls;
    await one.execute({ ...coin('second'), asOf });
    expect(standIn.calls.read - read).toBe(0);
    // Opened only now, because a server that starts reads a lot.
    const other = await open();
    await other.execute(coin('third'));
    expect(await one.execute({ ...coin('fourth'), asOf })).toMatchObject({ revision: 3 });
  });

  it.each([
    ['from its copy', false],
    ['from the server while its copy gets no events', true],
  ])('sees an event that another server has acknowledged, by reading it %s', async (_, silence) => {
    const one = await open();
    const other = await open();
    standIn.faults.silence = silence;
    for (let turn = 0; turn < 20; turn++) {
      await one.execute(keeper(`keeper ${turn}`, turn % 2 ? 'amina' : 'abebe'));
      const { refusal } = await other.execute(coin(`coin ${turn}`));
      expect(refusal?.code).toBe(turn % 2 ? undefined : 'NOT_THE_KEEPER');
    }
    expect(standIn.log.streams.get(`jar-${village}.a`)).toHaveLength(10);
  });
});
