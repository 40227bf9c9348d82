// What the reliability figure knows about obligations.
import { mapValues, omit, pick, sumBy } from 'es-toolkit';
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
} from '@jointly/kernel';

/** How an obligation or a part of it was kept; see the fact `obligationDischarged`. */
export interface Discharge extends Omit<
  Extract<FactBody, { fact: 'obligationDischarged' }>,
  'fact' | 'obligation' | 'enterprise'
> {
  readonly factId: string;
}

/** What later facts say about an obligation. It stays if the obligation is stated again. */
interface Marks {
  /** Whether it was excused. */
  readonly aside?: boolean;
  readonly disputed?: boolean;
  /** The part of the joint action that has its bill, if that is not its own part. */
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
  /** The part of them that was written off. */
  readonly writtenOff?: number;
  readonly unbilled?: boolean;
  readonly discharges: readonly Discharge[];
}

/** Obligations by their id: what was owed, and what was observed. */
export type Obligations = Readonly<Record<string, Obligation>>;

export type ObligationFact = Extract<NewFact, { readonly obligation: string }>;

/**
 * Marks an obligation, such as disputed or excused. This includes obligations whose ids begin with
 * its id, such as the return of what was booked.
 */
export const withMarks = <Its extends Marks>(
  obligations: Readonly<Record<string, Its>>,
  obligation: string,
  marks: Marks,
): Readonly<Record<string, Its>> =>
  mapValues(obligations, (marked, id) => (`${id}_`.startsWith(`${obligation}_`) ? { ...marked, ...marks } : marked));

/**
 * Notes a fact about an obligation. If an obligation is stated again, earlier discharges no longer count, but it stays
 * disputed or excused. A discharge replaces the one that it supersedes. A discharge of an unknown obligation is ignored.
 */
export function noteObligation(obligations: Obligations, fact: ObligationFact): Obligations {
  if (fact.fact === 'obligationSetAside')
    return withMarks(obligations, fact.obligation, { aside: fact.aside, disputed: fact.disputed === true });
  if (fact.fact === 'obligationInvoiced')
    return withMarks(obligations, fact.obligation, pick(fact, ['invoice', 'billed']));
  const known = obligations[fact.obligation];
  if (fact.fact === 'obligationDischarged')
    return known
      ? { ...obligations, [fact.obligation]: { ...known, discharges: addDischarge(known.discharges, fact) } }
      : obligations;
  const { enterprise, action, dueAt, value, unpaid = 0, writtenOff } = fact;
  const kept = known && omit(known, ['writtenOff']);
  const owed = { value, unpaid, ...ifSet({ writtenOff }) };
  const { of = 'OTHER_DEBT', graceDays = 0, unbilled = false }: Partial<Obligation> = fact;
  return {
    ...obligations,
    [fact.obligation]: { ...kept, of, enterprise, action, dueAt, graceDays, ...owed, unbilled, discharges: [] },
  };
}

export function addDischarge(
  discharges: readonly Discharge[],
  fact: Extract<ObligationFact, { fact: 'obligationDischarged' }>,
): readonly Discharge[] {
  const { id: factId = '', supersedes, outcome, share, observedAt, paidAt, unpaid } = fact;
  const added = { factId, outcome, share, observedAt, ...ifSet({ paidAt, unpaid }) };
  return [...discharges.filter((earlier) => earlier.factId !== supersedes), added];
}

/** The parts whose outcome is known and counts. Of an excused obligation, only what was kept in full counts. */
export const observedParts = (
  { discharges, aside }: Pick<Obligation, 'discharges' | 'aside'>,
  asOf: Instant,
): Discharge[] =>
  discharges.filter(
    ({ outcome, observedAt }) => outcome !== neutral && observedAt <= asOf && (!aside || outcome === '1'),
  );

/** Whether something of it is unpaid after its due date. No dispute, excuse or write-off changes this. */
export const isUnpaid = ({ unpaid, dueAt }: Obligation, asOf: Instant): boolean => unpaid > 0 && dueAt < asOf;

/** The minor units that the enterprise still has to pay after the due date. */
export const overdueOf = ({ unpaid, writtenOff = 0, dueAt }: Obligation, asOf: Instant): number =>
  dueAt < asOf ? unpaid - writtenOff : 0;

/** Whether it can enter the figure. What is worth nothing proves nothing. */
export const hasWeight = ({ of, value }: Obligation): boolean => of !== 'OTHER_DEBT' && (value?.minor ?? 0) > 0;

/**
 * When an obligation was met: what was paid and what was excused add up to the whole. Null if a part is open or was not
 * paid, or if all of it was excused.
 */
export function metAt(discharges: readonly Discharge[]): Instant | null {
  const met = discharges.filter(({ outcome }) => Number(outcome) > 0);
  const isMet = isWhole([...met, ...discharges.filter(({ outcome }) => outcome === neutral)]);
  return (
    (isMet &&
      met
        .map(({ observedAt }) => observedAt)
        .sort()
        .at(-1)) ||
    null
  );
}

/** Whether all of it was excused, so that it counts neither for nor against the enterprise. */
export const isExcused = (discharges: readonly Discharge[], asOf: Instant): boolean =>
  isWhole(discharges.filter(({ outcome, observedAt }) => outcome === neutral && observedAt <= asOf));

/** Rounding may have taken half of the last digit from each share. Three thirds still count as a whole. */
const isWhole = (parts: readonly Discharge[]): boolean =>
  sumBy(parts, ({ share }) => Math.round(Number(share) * unit) + 0.5) >= unit;

const unit = 10 ** shareDecimals;
