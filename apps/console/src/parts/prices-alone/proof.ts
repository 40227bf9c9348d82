// A price alone is what a member would pay without the joint action. Results count a saving only if that price is
// proven, so pages promise no other saving.

/** Whether the basis (source) of a price alone counts as proof. A benchmark and a budget are only estimates. */
export const isProvenBasis = (basis: string): boolean => basis !== 'BENCHMARK' && basis !== 'BUDGET';

/** What an order round, or a version of a supply agreement, says about the proof of its articles' prices alone. */
export interface Proof {
  readonly basis: string;
  readonly unprovenArticles: readonly string[] | null;
}

export const hasProvenPrice = ({ basis, unprovenArticles }: Proof, code: string): boolean =>
  isProvenBasis(basis) && !unprovenArticles?.includes(code);
