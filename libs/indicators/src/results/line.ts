import type { AccountHeading, ActionRef, AmountAlone, EnterpriseId, Instant, Money } from '@jointly/kernel';
import type { Counted } from '../reliability/results';

/**
 * The amounts that a line can have. Most are money in minor units, which `row-shape.ts` describes. Three are counts:
 * - `deeds`: the times that a member did something, such as receiving goods or voting.
 * - `due`: the member's commitments whose result is known.
 * - `kept`: the commitments that the member met in full and on time.
 */
export type ResultAmounts = Record<
  | AccountHeading
  | 'paidOutside'
  | 'earnedOutside'
  | 'unpaid'
  | 'writtenOff'
  | 'costAlone'
  | 'costTogether'
  | 'subsidy'
  | 'incomeAlone'
  | 'incomeTogether'
  | 'softSaved'
  | 'reportedSales'
  | 'borneByAssociation'
  | 'uncompared'
  | 'uncounted'
  | 'deeds'
  | 'due'
  | 'kept',
  number
>;

/** Something that counts for one member in one joint action on one day. Every result is a sum of such lines. */
export interface ResultLine {
  readonly action: ActionRef;
  /** Null for the association's own line. */
  readonly enterprise: EnterpriseId | null;
  readonly at: Instant;
  readonly amounts: Readonly<Partial<ResultAmounts>>;
  /**
   * Set only for a saving. A baseline is what the same things would have cost or earned alone. `amounts` uses only one
   * baseline, and this field lists all of them. `together` is what the things cost or earned in the joint action.
   */
  readonly comparison?: { readonly baselines: readonly AmountAlone[]; readonly together: number };
  /** Set only for a commitment that is `due`. */
  readonly commitment?: Counted & { readonly value: Money | null };
}
