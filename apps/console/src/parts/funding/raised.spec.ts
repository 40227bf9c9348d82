import type { Funding } from './query';
import { raisedBy } from './raised';

/** The total that is shown for a funding of 100 to which members pledged 70. */
function totalShown(outcome: string | null): string | undefined {
  const birr = (amount: string) => ({ amount, currency: 'ETB' });
  const sums = { target: birr('100.00'), pledged: birr('70.00'), granted: birr('0.00') };
  const funding = { ...sums, outcome, pledges: [], grants: [] };
  return raisedBy(funding as unknown as Funding)?.amount;
}

it.each([
  [null, '70.00'],
  ['REACHED', '70.00'],
  ['FAILED', '0.00'],
])('The pledges of a funding with the outcome %s count as %s', (outcome, total) => {
  expect(totalShown(outcome)).toBe(total);
});
