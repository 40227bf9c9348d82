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

/** Undefined while it is open, if it was cancelled without the member's fault, and for dues that are not overdue. */
export function resultOf(obligation: Obligation, asOf: Instant): Result | undefined {
  const { of, aside, unpaid, discharges } = obligation;
  // The excuse is ignored here, since only an obligation with a broken part is shown as EXCUSED.
  const parts = observedParts({ discharges }, asOf);
  const broken = parts.filter(({ outcome }) => outcome !== '1');
  const isLeftUnpaid = isUnpaid(obligation, asOf);
  if (!isLeftUnpaid && broken.length === 0) return parts.length > 0 && unpaid === 0 ? 'KEPT' : undefined;
  if (aside) return 'EXCUSED';
  if (isLeftUnpaid) return 'UNPAID';
  if (of === 'RETURN' || broken.every(({ paidAt }) => paidAt)) return 'LATE';
  return of === 'QUANTITY' && broken.some(({ outcome }) => Number(outcome) > 0) ? 'SHORT' : 'MISSED';
}

/** The result of a commitment in a joint action that counts for or against the enterprise. */
export interface Counted {
  readonly kind: Obligation['of'];
  readonly dueAt: Instant;
  readonly result: Result;
}

/** Undefined if it counts neither way. */
export function countedResultOf(obligation: Obligation, asOf: Instant): Counted | undefined {
  const result = obligation.of !== 'OTHER_DEBT' && resultOf(obligation, asOf);
  return result && result !== 'EXCUSED' ? { kind: obligation.of, dueAt: obligation.dueAt, result } : undefined;
}

export const countedResults = (obligations: readonly Obligation[], asOf: Instant): Counted[] =>
  compact(obligations.map((obligation) => countedResultOf(obligation, asOf)));

export const keptOf = (counted: readonly Counted[]): Ratio =>
  ratio(counted.filter(({ result }) => result === 'KEPT').length, counted.length);
