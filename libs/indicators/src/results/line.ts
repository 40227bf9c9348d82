import type { AccountHeading, ActionRef, AmountAlone, EnterpriseId, Instant } from '@jointly/kernel';

/**
 * The amounts that a line can have; `row-shape.ts` describes those of money, which are in minor units. Three are
 * counts: `deeds` counts the times that a member did something, such as receiving goods or voting, `due` its
 * commitments with a result, and `kept` those of them that it kept.
 */
export type ResultAmounts = Record<
  | AccountHeading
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
  /** For a saving: all its baselines, of which `amounts` has one, and what they are compared with. */
  readonly comparison?: { readonly baselines: readonly AmountAlone[]; readonly together: number };
}
