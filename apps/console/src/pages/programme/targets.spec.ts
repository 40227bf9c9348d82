import { computeProgress } from './targets';

it('computeProgress returns the share of the way from the starting figure to a higher or lower target', () => {
  expect([
    computeProgress('312', '312', '400'),
    computeProgress('312', '356', '400'),
    computeProgress('20', '15', '10'),
  ]).toEqual([0, 0.5, 0.5]);
  // More is better for a computed figure, also if it began above its target.
  expect([computeProgress('100', '100', '80', 'KEPT'), computeProgress('100', '40', '80', 'KEPT')]).toEqual([
    1.25, 0.5,
  ]);
});
