// Says in one word what came of an obligation, as people count it: "kept 11 of 12".
import type { Static } from '@sinclair/typebox';
import { compact } from 'es-toolkit';
import { enumSchema, type Instant } from '@jointly/kernel';
import { ratio, type Ratio } from '../figure';
import { isUnpaid, observedParts, type Obligation } from './obligations';

export const resultSchema = enumSchema('CommitmentResult', 'What came of a commitment.', {
  KEPT: 'It was met in full and on time.',
  LATE: 'It was paid or returned after it was due.',
  SHORT: 'Less was delivered than promised.',
  MISSED: 'The member did not come, cancelled late or delivered nothing, or somebody else paid for it.',
  UNPAID: 'Something is unpaid after the due date. This includes what was written off.',
  EXCUSED: 'It was not kept, and mediators excused that. It counts neither way.',
});
export type Result = Static<typeof resultSchema>;

/**
 * Says what came of an obligation. There is no result while it is open, if it was cancelled without the member's fault,
 * and for dues that are not overdue.
 */
export function classifyCommitment(obligation: Obligation, asOf: Instant): Result | undefined {
  const { of: kind, aside: isExcused, unpaid, discharges } = obligation;
  // The excuse is ignored here, since only an obligation with a broken part is shown as EXCUSED.
  const parts = observedParts({ discharges }, asOf);
  // A part is broken if its outcome is less than '1', which stands for kept in full and on time.
  const broken = parts.filter(({ outcome }) => outcome !== '1');
  const isLeftUnpaid = isUnpaid(obligation, asOf);
  if (!isLeftUnpaid && broken.length === 0) {
    const isComplete = parts.length > 0 && unpaid === 0;
    return isComplete ? 'KEPT' : undefined;
  }
  if (isExcused) return 'EXCUSED';
  if (isLeftUnpaid) return 'UNPAID';
  if (kind === 'RETURN' || broken.every(({ paidAt }) => paidAt)) return 'LATE';
  const isPartlyDelivered = kind === 'QUANTITY' && broken.some(({ outcome }) => Number(outcome) > 0);
  return isPartlyDelivered ? 'SHORT' : 'MISSED';
}

/** The result of a commitment in a joint action that counts for or against the enterprise. */
export interface Counted {
  readonly kind: Obligation['of'];
  readonly dueAt: Instant;
  readonly result: Result;
}

/** Returns undefined if the obligation counts neither way: it has no result, was excused, or is another debt. */
export function findCountedResult(obligation: Obligation, asOf: Instant): Counted | undefined {
  if (obligation.of === 'OTHER_DEBT') return undefined;
  const result = classifyCommitment(obligation, asOf);
  if (result === undefined || result === 'EXCUSED') return undefined;
  return { kind: obligation.of, dueAt: obligation.dueAt, result };
}

export const countedResults = (obligations: readonly Obligation[], asOf: Instant): Counted[] =>
  compact(obligations.map((obligation) => findCountedResult(obligation, asOf)));

export const calculateKeptRatio = (counted: readonly Counted[]): Ratio =>
  ratio(counted.filter(({ result }) => result === 'KEPT').length, counted.length);
