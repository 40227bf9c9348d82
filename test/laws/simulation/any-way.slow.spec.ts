import { range } from 'es-toolkit';
import { Dice } from './dice';
import { chooseTimeZone } from './founding';
import { requireSameByEachWay } from './laws/any-way';
import { anyCase } from './laws/any-way/cases';
import { requireNoTrust } from './laws/any-way/no-trust';
import { recordKinds } from './moves/record-statements';

describe.each(recordKinds)('A generated joint action of the kind %s', (kind) => {
  it.each(range(6))('gives the same bills, statements and results by each way, with seed %i', async (seed) => {
    await expect(requireSameByEachWay(anyCase(new Dice(seed), kind, chooseTimeZone(seed)))).resolves.toBeDefined();
  });

  it.each(['paid', 'unpaid'] as const)('changes nobody’s reliability as a record with %s bills', async (bills) => {
    await expect(requireNoTrust({ ...anyCase(new Dice(1), kind, chooseTimeZone(0)), bills })).resolves.toBeUndefined();
  });
});
