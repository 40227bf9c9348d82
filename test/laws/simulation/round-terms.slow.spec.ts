import { quickLaws } from './laws';
import { findBreach } from './search';
import { isLongRun } from '../../support/harness/long-run';

const moves = [
  'the supplier limits an article',
  'empties come back by their deposit',
  'the next round has the supplier’s own fee',
  'empties come back by their deposit',
  'a member returns empties',
  'everybody pays',
];

it.each(isLongRun ? [5] : [11])('Limits, suppliers’ fees and empties keep the laws, with seed %i', async (seed) => {
  const steps = moves.map((name, index) => ['round', name, seed * (index + 1), 'plainly'] as const);
  expect((await findBreach({ seed, steps }, quickLaws))?.report).toBeUndefined();
});

it('Crates that are moved, given up and credited keep the laws', async () => {
  const steps = [
    'crates are given up by mistake',
    'a basket is moved after the bills',
    'crates are given up',
    'crates are paid for in cash',
    'the supplier credits crates',
  ].map((name, index) => ['round', name, index + 1, 'plainly'] as const);
  expect((await findBreach({ seed: 3, steps }, quickLaws))?.report).toBeUndefined();
});
