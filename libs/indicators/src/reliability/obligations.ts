// Folds facts into the obligations from which reliability is computed. A discharge reports how a share of an obligation
// ended. Its outcome runs from '0' (missed) to '1' (kept), or is `neutral` if that share was excused. A bill of which
// half was paid on time and half never has two discharges with a share of 0.5: one with outcome '1' and one with '0'.
import { mapValues, pick, sumBy } from 'es-toolkit';
import {
  ifSet,
  neutral,
  shareDecimals,
  type ActionRef,
  type EnterpriseId,
  type FactBody,
  type Instant,
  type Money,
  type NewFact,
  type UnpaidPart,
} from '@jointly/kernel';

/** How an obligation or a part of it was kept; see the fact `obligationDischarged`. */
export interface Discharge extends Omit<
  Extract<FactBody, { fact: 'obligationDischarged' }>,
  'fact' | 'obligation' | 'enterprise'
> {
  readonly factId: string;
}

/** What later facts say about an obligation. These marks stay if a new fact states the obligation again. */
interface Marks {
  /** Whether the obligation was set aside, which means excused in a dispute. */
  readonly aside?: boolean;
  readonly disputed?: boolean;
  /** The id of the monthly invoice that bills the obligation, if any. An invoice is a part of the joint action. */
  readonly invoice?: string;
  /** The minor units of its bill, if a fact has stated them. */
  readonly billed?: number;
}

export interface Obligation extends Marks {
  /** What was owed, such as a payment. `OTHER_DEBT` is in no figure. */
  readonly of: Extract<FactBody, { fact: 'obligationDue' }>['of'] | 'OTHER_DEBT';
  readonly enterprise: EnterpriseId;
  readonly action: ActionRef;
  readonly dueAt: Instant;
  readonly graceDays: number;
  readonly value: Money | null;
  /** The minor units that are open or were written off. */
  readonly unpaid: number;
  /** The part of `unpaid` that was written off. */
  readonly writtenOff?: number;
  readonly unpaidParts?: readonly UnpaidPart[];
  /** Whether the enterprise could still get the money back, as with a prepayment that is not billed yet. */
  readonly unbilled?: boolean;
  readonly discharges: readonly Discharge[];
}

/** Obligations by their id: what was owed, and what was observed. */
export type Obligations = Readonly<Record<string, Obligation>>;

export type ObligationFact = Extract<NewFact, { readonly obligation: string }>;

/**
 * Marks an obligation, such as disputed or excused. Obligations whose ids continue its id after an underscore are
 * marked too: marking `booking_1` also marks `booking_1_return`.
 */
export function withMarks<Marked extends Marks>(
  obligations: Readonly<Record<string, Marked>>,
  markedId: string,
  marks: Marks,
): Readonly<Record<string, Marked>> {
  const isAffected = (id: string) => id === markedId || id.startsWith(`${markedId}_`);
  return mapValues(obligations, (obligation, id) => (isAffected(id) ? { ...obligation, ...marks } : obligation));
}

/**
 * Notes a fact about an obligation. If an obligation is stated again, earlier discharges no longer count, but it stays
 * disputed or excused. A discharge replaces the one that it supersedes. A discharge of an unknown obligation is
 * ignored.
 */
export function noteObligation(obligations: Obligations, fact: ObligationFact): Obligations {
  if (fact.fact === 'obligationSetAside')
    return withMarks(obligations, fact.obligation, { aside: fact.aside, disputed: fact.disputed === true });
  if (fact.fact === 'obligationInvoiced')
    return withMarks(obligations, fact.obligation, pick(fact, ['invoice', 'billed']));
  const existingObligation = obligations[fact.obligation];
  if (fact.fact === 'obligationRevalued') {
    if (!existingObligation) return obligations;
    return { ...obligations, [fact.obligation]: { ...existingObligation, value: fact.value } };
  }
  if (fact.fact === 'obligationDischarged') {
    if (!existingObligation) return obligations;
    const discharges = addDischarge(existingObligation.discharges, fact);
    return { ...obligations, [fact.obligation]: { ...existingObligation, discharges } };
  }
  return { ...obligations, [fact.obligation]: stateObligation(fact, existingObligation) };
}

/** Builds the obligation that a fact states. Of an earlier statement, only the marks remain. */
function stateObligation(
  fact: Extract<ObligationFact, { fact: 'obligationDue' | 'otherDebt' }>,
  existingObligation: Obligation | undefined,
): Obligation {
  const { enterprise, action, dueAt, value, unpaid = 0, writtenOff, unpaidParts } = fact;
  // The fact `otherDebt` has none of these three fields.
  const { of = 'OTHER_DEBT', graceDays = 0, unbilled = false }: Partial<Obligation> = fact;
  // Of the earlier fields, those that are set below are overwritten. Two are not always set, so they are removed.
  const {
    writtenOff: _writtenOff,
    unpaidParts: _parts,
    ...earlierFields
  }: Partial<Obligation> = existingObligation ?? {};
  const unpaidFields = ifSet({ writtenOff, unpaidParts });
  const stated = { of, enterprise, action, dueAt, graceDays, value, unpaid, ...unpaidFields, unbilled, discharges: [] };
  return existingObligation ? { ...earlierFields, ...stated } : stated;
}

/** Appends the fact's discharge, and removes the one that it supersedes. */
export function addDischarge(
  discharges: readonly Discharge[],
  fact: Extract<ObligationFact, { fact: 'obligationDischarged' }>,
): readonly Discharge[] {
  const { id: factId = '', supersedes, outcome, share, observedAt, paidAt, lateAfter, unpaid } = fact;
  const newDischarge = { factId, outcome, share, observedAt, ...ifSet({ paidAt, lateAfter, unpaid }) };
  return [...discharges.filter((earlier) => earlier.factId !== supersedes), newDischarge];
}

/**
 * Returns the discharges that are known at `asOf` and count for or against the enterprise. If the obligation was
 * excused in a dispute, only the discharges that were kept in full count.
 */
export function observedParts(
  { discharges, aside: isSetAside }: Pick<Obligation, 'discharges' | 'aside'>,
  asOf: Instant,
): Discharge[] {
  const observedDischarges = discharges.filter(({ outcome, observedAt }) => outcome !== neutral && observedAt <= asOf);
  if (!isSetAside) return observedDischarges;
  return observedDischarges.filter(({ outcome }) => outcome === '1');
}

/** The parts that are open or written off after their due day, the earliest first. */
export function listLateParts({ unpaid, writtenOff = 0, dueAt, unpaidParts }: Obligation, asOf: Instant): UnpaidPart[] {
  if (unpaid === 0) return [];
  const parts = unpaidParts ?? [{ dueAt, lateAfter: dueAt, minor: unpaid, writtenOff }];
  // `lateAfter` ends the due day. An unconfirmed bill also has `countsAfter`, which ends the member's time to answer.
  return parts.filter(({ lateAfter, countsAfter = lateAfter }) => lateAfter < asOf && countsAfter < asOf);
}

/** Whether a part of the obligation is unpaid after its due day. No dispute, excuse or write-off changes this. */
export const isUnpaid = (obligation: Obligation, asOf: Instant): boolean => listLateParts(obligation, asOf).length > 0;

/** The minor units that the enterprise still has to pay after their due day. */
export const calculateOverdueMinor = (obligation: Obligation, asOf: Instant): number =>
  sumBy(listLateParts(obligation, asOf), ({ minor, writtenOff }) => minor - writtenOff);

/** An obligation that can enter the reliability figure, and so has a value. */
export type WeightedObligation = Obligation & { readonly value: Money };

/** Whether the obligation can enter the reliability figure. Dues, other debts and obligations without a value can't. */
export function hasWeight(obligation: Obligation): obligation is WeightedObligation {
  if (obligation.of === 'OTHER_DEBT') return false;
  const valueMinor = obligation.value?.minor ?? 0;
  return valueMinor > 0;
}

/**
 * Returns the time at which an obligation was met, which is when its last share was met. The met and the excused shares
 * must add up to the whole. The result is null if a share is open or was missed, or if all shares were excused.
 */
export function metAt(discharges: readonly Discharge[]): Instant | null {
  const metShares = discharges.filter(({ outcome }) => Number(outcome) > 0);
  const excusedShares = discharges.filter(({ outcome }) => outcome === neutral);
  if (!isWhole([...metShares, ...excusedShares])) return null;
  const times = metShares.map(({ observedAt }) => observedAt).sort();
  return times.at(-1) ?? null;
}

/** Whether the whole obligation was excused, so that it counts neither for nor against the enterprise. */
export const isExcused = (discharges: readonly Discharge[], asOf: Instant): boolean =>
  discharges.length > 0 &&
  isWhole(discharges.filter(({ outcome, observedAt }) => outcome === neutral && observedAt <= asOf));

/** A share of 1, counted in units of a share's last decimal digit. */
const wholeShare = 10 ** shareDecimals;

/**
 * Whether the shares add up to 1. Rounding may have taken half a unit of the last digit from each share, so that half
 * is added back: three thirds still count as a whole.
 */
function isWhole(discharges: readonly Discharge[]): boolean {
  const roundingAllowance = 0.5;
  const toUnits = ({ share }: Discharge) => Math.round(Number(share) * wholeShare);
  const totalUnits = sumBy(discharges, (discharge) => toUnits(discharge) + roundingAllowance);
  return totalUnits >= wholeShare;
}
