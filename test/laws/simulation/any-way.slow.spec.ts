import { range } from 'es-toolkit';
import { Dice } from './dice';
import { chooseTimeZone } from './founding';
import { requireNoTrust, requireSameByEachWay } from './laws/any-way';
import { anyCase } from './laws/any-way/cases';
import { recordKinds } from './moves/record-statements';

describe.each(recordKinds)('A generated joint action of the kind %s', (kind) => {
  it.each(range(6))('gives the same balances, savings and participation by each way, with seed %i', async (seed) => {
    const isPaid = seed % 2 === 0;
    await expect(
      requireSameByEachWay(anyCase(new Dice(seed), kind), isPaid, chooseTimeZone(seed)),
    ).resolves.toBeUndefined();
  });

  it.each(['paid', 'overdue'])(
    'changes nobody’s reliability if it is recorded, and its bills are %s',
    async (bills) => {
      await expect(
        requireNoTrust(anyCase(new Dice(1), kind), bills === 'paid', chooseTimeZone(0)),
      ).resolves.toBeUndefined();
    },
  );
});
