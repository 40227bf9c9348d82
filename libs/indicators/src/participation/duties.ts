// A duty is an obligation as the participation figures keep it: they need to know only whether and when it was met.
// A discharge reports how an obligation, or a share of it, ended. Its outcome runs from 0 (missed) to 1 (kept), or is
// `neutral` if that share was excused.
import { neutral, type Instant } from '@jointly/kernel';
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
  readonly metAt: Instant | null;
  /** The discharges so far. The list is no longer needed once the obligation is met. */
  readonly discharges: readonly Discharge[];
  /** Whether it was excused in a dispute. */
  readonly aside?: boolean;
}

/** Obligations by their id. */
export type Duties = Readonly<Record<string, Duty>>;

/** Returns the duties after a fact. A discharge of an unknown obligation is ignored. */
export function noteDuty(
  duties: Duties,
  fact: Exclude<ObligationFact, { fact: 'otherDebt' | 'obligationInvoiced' }>,
): Duties {
  if (fact.fact === 'obligationSetAside') return withMarks(duties, fact.obligation, { aside: fact.aside });
  const existing = duties[fact.obligation];
  if (fact.fact === 'obligationDue') {
    // If an obligation is stated again, earlier discharges no longer count, but it stays excused.
    const excuse = existing?.aside ? { aside: true } : {};
    const duty = { metAt: null, discharges: [], ...excuse, of: fact.of, dueAt: fact.dueAt };
    return { ...duties, [fact.obligation]: duty };
  }
  if (!existing) return duties;
  return { ...duties, [fact.obligation]: withDischarge(existing, fact) };
}

function withDischarge(duty: Duty, fact: Extract<ObligationFact, { fact: 'obligationDischarged' }>): Duty {
  if (duty.metAt !== null) return duty;
  const discharges = addDischarge(duty.discharges, fact);
  const completedAt = metAt(discharges);
  return { ...duty, metAt: completedAt, discharges: completedAt === null ? discharges : [] };
}

export const isMet = (duty: Duty, asOf: Instant): boolean => duty.metAt !== null && duty.metAt <= asOf;

/** Whether a part of it is known to be missed, even before its due date: a guarantor paid it, or it was written off. */
export const isMissed = ({ discharges }: Duty): boolean =>
  discharges.some(({ outcome }) => outcome !== neutral && Number(outcome) === 0);

/** Whether it was met by its due date. */
export const isOnTime = (duty: Duty, asOf: Instant): boolean => isMet(duty, asOf) && isMet(duty, duty.dueAt);

/** Whether it counts neither for nor against the enterprise, because it was excused in a dispute or without one. */
export function isLeftOut(duty: Duty, asOf: Instant): boolean {
  const isExcusedInDispute = duty.aside === true && duty.metAt === null;
  return isExcusedInDispute || isExcused(duty.discharges, asOf);
}
