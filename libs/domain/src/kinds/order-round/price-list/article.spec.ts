import { Decimal } from '@jointly/kernel';
import * as fc from 'fast-check';
import { minorAt } from './article';

/** Up to twelve digits before the point, and up to six after it. */
const decimal = fc
  .tuple(fc.bigInt({ min: 0n, max: 10n ** 12n - 1n }), fc.integer({ min: 0, max: 6 }))
  .map(([digits, decimals]) => new Decimal(`${digits}`).div(10 ** decimals).toFixed());

describe('Price times quantity', () => {
  it.each([
    ['0.005', '1', 1],
    ['0.004999', '1', 0],
    ['8.5', '0.03', 26],
    ['3.37', '0', 0],
    ['0.005', '-1', -1],
    ['100000', '0.00000005', 1],
  ])('%s birr × %s is %d cents', (amount, quantity, minor) => {
    expect(minorAt({ amount, currency: 'ETB' }, quantity)).toBe(minor);
  });

  it('gives the same result for a text quantity as for a Decimal, in currencies with 0, 2 and 3 decimals', async () => {
    const same = fc.property(decimal, decimal, fc.constantFrom('XOF', 'ETB', 'TND'), (amount, quantity, currency) => {
      expect(minorAt({ amount, currency }, quantity)).toBe(minorAt({ amount, currency }, new Decimal(quantity)));
    });
    await fc.assert(same, { seed: 57, numRuns: 2_000 });
  });
});
