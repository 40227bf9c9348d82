import type { Funding } from './query';
import { raisedBeyond, raisedBy } from './raised';

const birr = (amount: string) => ({ amount, currency: 'ETB' });

/** The total that is shown for a funding of 100 to which members pledged 70. */
function totalShown(outcome: string | null): string | undefined {
  const sums = { target: birr('100.00'), pledged: birr('70.00'), granted: birr('0.00') };
  const funding = { ...sums, outcome, pledges: [], grants: [] };
  return raisedBy(funding as unknown as Funding)?.amount;
}

it.each([
  [null, '70.00'],
  ['REACHED', '70.00'],
  ['FAILED', '0.00'],
])('A funding with the outcome %s shows a pledged total of %s', (outcome, total) => {
  expect(totalShown(outcome)).toBe(total);
});

it('raisedBeyond returns by how much the money raised exceeds a price, not counting cancelled fundings', () => {
  const sums = { target: birr('100.00'), pledged: birr('70.00'), granted: birr('40.00') };
  const fundings = ['CANCELLED', 'REACHED'].map((outcome) => ({ ...sums, outcome }) as unknown as Funding);
  expect(['80.00', '100.00'].map((price) => raisedBeyond(birr(price), fundings))).toEqual([birr('20.00'), undefined]);
});
