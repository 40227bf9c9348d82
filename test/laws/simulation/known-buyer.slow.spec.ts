import { laws, quickLaws } from './laws';
import { knownBuyerMoves } from './moves/sale';
import { findBreach } from './search';
import { isLongRun } from '../../support/harness/long-run';

it.each(isLongRun ? [11, 23, 47] : [5])('Sales to a known buyer keep the laws, with seed %i', async (seed) => {
  const corrections = ['a weight is corrected', 'the rate of tax is corrected', 'the buyer pays too little'];
  const names = [...Object.keys(knownBuyerMoves), ...corrections, 'runs its course'];
  const steps = names.map((name, index) => ['sale', name, seed * (index + 1), 'plainly'] as const);
  expect((await findBreach({ seed, steps }, seed === 11 ? laws : quickLaws))?.report).toBeUndefined();
});
