import { Decimal } from '@jointly/kernel';
import { quotient, sixDigits } from './figure';

/** How unevenly an amount (volume, value, savings) is spread over n parties. Decimals have 6 digits. */
export interface Concentration {
  readonly n: number;
  /** Herfindahl–Hirschman index: Σ s², from 1/n (evenly spread) to 1 (one party has everything). */
  readonly hhi: string | null;
  /** (HHI − 1/n) / (1 − 1/n), from 0 to 1; null if there is one party. */
  readonly normalised: string | null;
  /** Gini coefficient: the mean difference divided by twice the mean, from 0 (evenly spread) to (n − 1)/n. */
  readonly gini: string | null;
}

/** Takes amounts that are not negative. The figures are null if the amounts add up to zero. */
export function concentration(amounts: readonly Decimal[]): Concentration {
  const n = amounts.length;
  const total = amounts.reduce((sum, amount) => sum.plus(amount), new Decimal(0));
  if (total.isZero()) return { n, hhi: null, normalised: null, gini: null };
  const shares = amounts.map((amount) => amount.div(total)).sort((a, b) => a.cmp(b));
  const hhi = shares.reduce((sum, share) => sum.plus(share.times(share)), new Decimal(0));
  const evenShare = new Decimal(1).div(n);
  // With the shares in ascending order, Gini is Σ (2·rank − n − 1) · share / n. That saves comparing every pair.
  const rankedSum = shares.reduce((sum, share, i) => sum.plus(share.times(2 * (i + 1) - n - 1)), new Decimal(0));
  return {
    n,
    hhi: sixDigits(hhi),
    normalised: quotient(hhi.minus(evenShare), new Decimal(1).minus(evenShare)),
    gini: sixDigits(rankedSum.div(n)),
  };
}
