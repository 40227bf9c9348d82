// Says in one word what came of an obligation, as people count it: "kept 11 of 12". An obligation ends in one or
// more parts, its discharges. Each part has an outcome from '0' (missed) to '1' (kept in full and on time).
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
  const isWithoutPromise = kind === 'QUANTITY' && obligation.value?.minor === 0;
  if (isWithoutPromise) return undefined;
  // `aside` is not passed on, because `observedParts` would then hide the broken parts. They are needed here: an
  // excused obligation is shown as EXCUSED only if something of it was broken or is unpaid.
  const parts = observedParts({ discharges }, asOf);
  const brokenParts = parts.filter(({ outcome }) => outcome !== '1');
  const isLeftUnpaid = isUnpaid(obligation, asOf);
  if (!isLeftUnpaid && brokenParts.length === 0) {
    const isComplete = parts.length > 0 && unpaid === 0;
    return isComplete ? 'KEPT' : undefined;
  }
  if (isExcused) return 'EXCUSED';
  if (isLeftUnpaid) return 'UNPAID';
  const isLateReturn = kind === 'RETURN';
  const isPaidLate = brokenParts.every(({ paidAt }) => Boolean(paidAt));
  if (isLateReturn || isPaidLate) return 'LATE';
  const isPartlyDelivered = kind === 'QUANTITY' && brokenParts.some(({ outcome }) => Number(outcome) > 0);
  return isPartlyDelivered ? 'SHORT' : 'MISSED';
}

/** The result of a commitment in a joint action that counts for or against the enterprise. */
export interface Counted {
  readonly kind: Obligation['of'];
  readonly dueAt: Instant;
  readonly result: Result;
}

/**
 * Returns the result with which an obligation counts for or against the enterprise. It returns undefined if there is no
 * result yet, if the obligation was excused, or if it is a debt outside joint actions, such as dues.
 */
export function findCountedResult(obligation: Obligation, asOf: Instant): Counted | undefined {
  if (obligation.of === 'OTHER_DEBT') return undefined;
  const result = classifyCommitment(obligation, asOf);
  if (result === undefined || result === 'EXCUSED') return undefined;
  return { kind: obligation.of, dueAt: obligation.dueAt, result };
}

export const countedResults = (obligations: readonly Obligation[], asOf: Instant): Counted[] =>
  compact(obligations.map((obligation) => findCountedResult(obligation, asOf)));

export const calculateKeptRatio = (countedCommitments: readonly Counted[]): Ratio =>
  ratio(countedCommitments.filter(({ result }) => result === 'KEPT').length, countedCommitments.length);
