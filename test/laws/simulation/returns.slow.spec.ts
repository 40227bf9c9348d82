import type { History } from './history';
import { quickLaws } from './laws';
import { findBreach } from './search';

it.each([
  ['purchase', 'the supplier sends a credit note', 1],
  ['round', 'a basket is moved after the bills', 4],
] as const)('The laws hold for returns and free goods in a %s, if %s', async (subject, later, seed) => {
  const moves = ['goods go back', 'free goods come', 'everybody pays', 'goods go back', later];
  const steps: History['steps'] = moves.map((move, index) => [subject, move, seed * index, 'plainly']);
  expect((await findBreach({ seed, steps }, quickLaws))?.report).toBeUndefined();
});
