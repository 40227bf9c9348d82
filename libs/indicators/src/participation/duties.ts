// A duty is an obligation as the participation figures keep it: they need to know only whether and when it was met.
// A discharge reports how an obligation, or a share of it, ended. Its outcome runs from 0 (missed) to 1 (kept), or is
// `neutral` if that share was excused.
import { ifSet, neutral, type Instant } from '@jointly/kernel';
import {
  addDischarge,
  isExcused,
  metAt,
  withMarks,
  type Discharge,
  type ObligationFact,
} from '../reliability/obligations';

/** Whether an obligation was met, and when. */
export interface Duty {
  /** What was owed, such as a payment. */
  readonly of: Extract<ObligationFact, { fact: 'obligationDue' }>['of'];
  readonly dueAt: Instant;
  /** For an unpaid debt: the end of the due day of its first unpaid part, which may be a later increase. */
  readonly lateAfter?: Instant;
  readonly metAt: Instant | null;
  /** Set if it was met after `dueAt` and yet on time: later on its due day, or by the due day of an increase. */
  readonly isMetInTime?: true;
  /** The discharges so far. The list is emptied once the obligation is met. */
  readonly discharges: readonly Discharge[];
  /** Whether the obligation was set aside, which means excused in a dispute. */
  readonly aside?: boolean;
}

/** Obligations by their id. */
export type Duties = Readonly<Record<string, Duty>>;

/** Returns the duties after a fact. A discharge of an unknown obligation is ignored. */
export function noteDuty(
  duties: Duties,
  fact: Exclude<ObligationFact, { fact: 'otherDebt' | 'obligationInvoiced' | 'obligationRevalued' }>,
): Duties {
  if (fact.fact === 'obligationSetAside') return withMarks(duties, fact.obligation, { aside: fact.aside });
  const existingDuty = duties[fact.obligation];
  if (fact.fact === 'obligationDue') {
    // If an obligation is stated again, earlier discharges no longer count, but it stays excused.
    const { of, dueAt, unpaidParts } = fact;
    const optionalFields = ifSet({ aside: existingDuty?.aside, lateAfter: unpaidParts?.[0]?.lateAfter });
    const duty = { metAt: null, discharges: [], of, dueAt, ...optionalFields };
    return { ...duties, [fact.obligation]: duty };
  }
  if (!existingDuty) return duties;
  return { ...duties, [fact.obligation]: withDischarge(existingDuty, fact) };
}

function withDischarge(duty: Duty, fact: Extract<ObligationFact, { fact: 'obligationDischarged' }>): Duty {
  if (duty.metAt !== null) return duty;
  const discharges = addDischarge(duty.discharges, fact);
  const completedAt = metAt(discharges);
  if (completedAt === null) return { ...duty, discharges };
  const isPunctual = ({ outcome, paidAt }: Discharge) =>
    outcome === neutral || (outcome === '1' && paidAt !== undefined);
  const isMetInTime = completedAt > duty.dueAt && discharges.every(isPunctual);
  return { ...duty, metAt: completedAt, discharges: [], ...(isMetInTime && { isMetInTime }) };
}

export const isMet = (duty: Duty, asOf: Instant): boolean => duty.metAt !== null && duty.metAt <= asOf;

/**
 * Whether a share of the duty is known to be missed. That can be known before the due date, if a guarantor paid the
 * share or the share was written off.
 */
export const isMissed = ({ discharges }: Duty): boolean =>
  discharges.some(({ outcome }) => outcome !== neutral && Number(outcome) === 0);

/** Whether the time to meet the duty is over. A debt whose earlier parts were paid in time waits for its next part. */
export function isDue({ dueAt, lateAfter = dueAt, discharges }: Duty, asOf: Instant): boolean {
  const wasPartlyLate = discharges.some(({ outcome }) => outcome !== neutral && outcome !== '1');
  return (wasPartlyLate ? dueAt : lateAfter) <= asOf;
}

/** Whether the duty was met by `asOf`, and no later than its due date. */
export const isOnTime = (duty: Duty, asOf: Instant): boolean =>
  isMet(duty, asOf) && (duty.isMetInTime ?? isMet(duty, duty.dueAt));

/** Whether the duty counts neither for nor against the enterprise. A dispute or its own discharges may excuse it. */
export function isLeftOut(duty: Duty, asOf: Instant): boolean {
  const isExcusedInDispute = duty.aside === true && duty.metAt === null;
  return isExcusedInDispute || isExcused(duty.discharges, asOf);
}
