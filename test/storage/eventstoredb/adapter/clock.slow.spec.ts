import { Nodes } from '../nodes';
import { startStandIn } from '../stand-in/stand-in';

it.each([
  ['agrees with', 0, 0, 0],
  ['is behind', 60_000, -60_500, -57_000],
  ['is ahead of', -60_000, 57_000, 61_000],
])(
  'a server measures the time difference when its clock %s the clock of the log’s server',
  async (_, difference, least, most) => {
    const standIn = await startStandIn();
    const nodes = new Nodes();
    standIn.faults.clockAhead = difference;
    const log = await nodes.open(standIn, { clock: 'wall', callTimeout: 30_000 });
    expect(log.clockAhead).toBeGreaterThanOrEqual(least);
    expect(log.clockAhead).toBeLessThanOrEqual(most);
    await nodes.discard();
    standIn.stop();
  },
);
