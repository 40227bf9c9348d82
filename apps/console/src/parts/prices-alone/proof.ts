// A price alone is what a member would pay without the joint action. Results count a saving only if that price is
// proven, so pages promise no other saving.

/** A benchmark and a budget are not proven. */
export const isProvenBasis = (basis: string): boolean => basis !== 'BENCHMARK' && basis !== 'BUDGET';

/** An order round, or a version of a supply agreement. */
export interface Proof {
  readonly basis: string;
  readonly unprovenArticles: readonly string[] | null;
}

export const hasProvenPrice = ({ basis, unprovenArticles }: Proof, code: string): boolean =>
  isProvenBasis(basis) && !unprovenArticles?.includes(code);
