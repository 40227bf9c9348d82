import { Decimal } from '@jointly/kernel';
import * as fc from 'fast-check';
import { isAtMost, roundedProduct, sumDecimalTexts } from './decimal-texts';

const digits = fc.oneof(...[100n, 10n ** 7n, 10n ** 18n].map((max) => fc.bigInt({ min: -max / 20n, max })));
const decimal = fc.tuple(digits, fc.nat(7)).map(([whole, decimals]) => new Decimal(`${whole}e-${decimals}`).toFixed());
const runs = { seed: 31, numRuns: 2_000 };

describe('Arithmetic on decimal texts agrees with Decimal', () => {
  it('for rounded products', async () => {
    const agrees = (whole: number, first: string, second: string) =>
      roundedProduct(whole, first, second) === Decimal.mul(first, second).times(whole).round().toNumber();
    await fc.assert(fc.property(fc.integer({ min: -99, max: 999 }), decimal, decimal, agrees), runs);
  });

  it('for sums', async () => {
    const agrees = (texts: string[]) => sumDecimalTexts(texts).eq(Decimal.sum(0, ...texts));
    await fc.assert(fc.property(fc.array(decimal, { maxLength: 4 }), agrees), runs);
  });

  it.each([
    ['9', '10', true],
    ['10', '9', false],
    ['0.20', '0.2', true],
    ['999999999999.000002', '999999999999.000001', false],
  ])('on whether %s is at most %s', (text, limit, expected) => {
    expect(isAtMost(text, limit)).toBe(expected);
  });
});
