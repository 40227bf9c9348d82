// What the participation figures know about obligations.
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

/** Notes a fact about an obligation. */
export function noteDuty(
  duties: Duties,
  fact: Exclude<ObligationFact, { fact: 'otherDebt' | 'obligationInvoiced' }>,
): Duties {
  if (fact.fact === 'obligationSetAside') return withMarks(duties, fact.obligation, { aside: fact.aside });
  const known = duties[fact.obligation];
  // If an obligation is stated again, earlier discharges no longer count, but it stays excused.
  const restarted = { metAt: null, discharges: [], ...(known?.aside && { aside: true }) };
  const updatedDuty =
    fact.fact === 'obligationDue'
      ? { ...restarted, of: fact.of, dueAt: fact.dueAt }
      : known && withDischarge(known, fact);
  return updatedDuty ? { ...duties, [fact.obligation]: updatedDuty } : duties;
}

function withDischarge(duty: Duty, fact: Extract<ObligationFact, { fact: 'obligationDischarged' }>): Duty {
  if (duty.metAt !== null) return duty;
  const discharges = addDischarge(duty.discharges, fact);
  const at = metAt(discharges);
  return { ...duty, metAt: at, discharges: at === null ? discharges : [] };
}

export const isMet = ({ metAt: at }: Duty, asOf: Instant): boolean => at !== null && at <= asOf;

/** Whether a part of it is known to be missed, even before its due date: a guarantor paid it, or it was written off. */
export const isMissed = ({ discharges }: Duty): boolean =>
  discharges.some(({ outcome }) => outcome !== neutral && Number(outcome) === 0);

/** Whether it was met by its due date. */
export const isOnTime = (duty: Duty, asOf: Instant): boolean => isMet(duty, asOf) && duty.metAt! <= duty.dueAt;

/** Whether it counts neither for nor against the enterprise. `isExcused` finds what was excused without a dispute. */
export const isLeftOut = ({ discharges, metAt: at, aside = false }: Duty, asOf: Instant): boolean =>
  (aside && at === null) || isExcused(discharges, asOf);
