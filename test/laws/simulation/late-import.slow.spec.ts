import { range } from 'es-toolkit';
import { isLongRun } from '../../support/harness/long-run';
import { chooseTimeZone } from './founding';
import { requireSameIfImportedLate } from './laws/any-day/bank-import';

it.each(isLongRun ? range(1, 61) : [2, 21, 22, 30, 57])(
  'A member’s transfers give the same bills and figures if they are imported weeks later, with seed %i',
  async (seed) => {
    await expect(requireSameIfImportedLate(seed, chooseTimeZone(seed))).resolves.toBeUndefined();
  },
);
