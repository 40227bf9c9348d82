import { range, union } from 'es-toolkit';
import { laws, quickLaws } from './laws';
import { periodReplay } from './laws/period-replay';
import { trySeed } from './search';
import { isLongRun, longRounds } from '../../support/harness/long-run';

function chooseLaws(seed: number) {
  if (seed === 1) return laws;
  return seed <= 6 ? union(quickLaws, [periodReplay]) : quickLaws;
}

// A tour checks the slow laws in CI.
const seeds = isLongRun ? range(1, 13).slice(0, longRounds) : [7];

it.each(seeds)('The simulation finds no broken invariant in the random history of seed %i', async (seed) => {
  expect(await trySeed(seed, chooseLaws(seed))).toBeUndefined();
});
