// Exact arithmetic on decimal texts, such as stored prices and quantities. `Decimal` is too slow for the thousands of
// lines of a round. So "12.5" is read as the fraction 125 / 10, and `Decimal` takes over where that is not exact.
import { Decimal, sumDecimalsBy } from '@jointly/kernel';

const codeOfZero = '0'.charCodeAt(0);
const million = 1_000_000;

/** The numerator is NaN if the text has a sign, or anything else but digits and a point. */
function readFraction(text: string): { numerator: number; denominator: number } {
  let numerator = 0;
  let denominator = 1;
  let isAfterPoint = false;
  for (let index = 0; index < text.length; index++) {
    if (text[index] === '.' && !isAfterPoint) {
      isAfterPoint = true;
      continue;
    }
    const digit = text.charCodeAt(index) - codeOfZero;
    numerator = digit >= 0 && digit <= 9 ? numerator * 10 + digit : NaN;
    if (isAfterPoint) denominator *= 10;
  }
  return { numerator, denominator };
}

/** Multiplies a whole number by one or two decimals, and rounds to a whole number. Halves go away from zero. */
export function roundedProduct(whole: number, firstText: string, secondText = '1'): number {
  const first = readFraction(firstText);
  const second = readFraction(secondText);
  const numerator = whole * first.numerator * second.numerator;
  if (!Number.isSafeInteger(numerator) || numerator < 0)
    return new Decimal(firstText).times(secondText).times(whole).round().toNumber();
  const denominator = first.denominator * second.denominator;
  const remainder = numerator % denominator;
  const floor = (numerator - remainder) / denominator;
  return 2 * remainder >= denominator ? floor + 1 : floor;
}

export function sumDecimalTexts(texts: readonly string[]): Decimal {
  let millionths = 0;
  for (const text of texts) {
    const { numerator, denominator } = readFraction(text);
    millionths += denominator <= million ? numerator * (million / denominator) : NaN;
  }
  return Number.isSafeInteger(millionths) ? new Decimal(`${millionths}e-6`) : sumDecimalsBy(texts, (text) => text);
}

/** Whether the first decimal is at most the second. */
export function isAtMost(text: string, limit: string): boolean {
  if (text === limit) return true;
  // Rounding to numbers can make two decimals equal, but never changes their order.
  const difference = Number(text) - Number(limit);
  return difference === 0 ? new Decimal(text).lte(limit) : difference < 0;
}
