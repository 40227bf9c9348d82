import { quickLaws } from './laws';
import { findBreach } from './search';

const moves = [
  'the supplier limits an article',
  'empties come back by their deposit',
  'the next round has the supplier’s own fee',
  'empties come back by their deposit',
  'a member returns empties',
  'everybody pays',
];

it.each([11, 5])('Limits, suppliers’ fees and empties keep the laws, with seed %i', async (seed) => {
  const steps = moves.map((name, index) => ['round', name, seed * (index + 1), 'plainly'] as const);
  expect((await findBreach({ seed, steps }, quickLaws))?.report).toBeUndefined();
});
