// Notes the evidence for savings besides the officers' word: payments of bills, and members' confirmations of recorded
// actions. split.ts reads these notes to divide a saving by its evidence.
import { sumPayments, type OpenAccount, type RecordedAction } from '@jointly/domain';
import { orThrow, type Instant, type ResultFact } from '@jointly/kernel';

/** A note about a bill or a member. A later note with the same id replaces its fields. Amounts are in minor units. */
export interface BackingNote {
  /** The key of a bill or of a report, or the id of a member. */
  readonly id: string;
  /** For a bill: what was paid with money. */
  readonly paid?: number;
  /** For a bill: the part of `paid` that has no evidence. */
  readonly unproven?: number;
  /** For a bill that its member has reported as paid: what each payment settles of it. */
  readonly payments?: readonly { readonly id: string; readonly minor: number; readonly isProven: boolean }[];
  /** What a member itself said that it had paid for a bill, in the report that officers entered as a payment. */
  readonly report?: { readonly minor: number; readonly reportedAt: Instant };
  /** For what the book owes for the joint action, such as a supplier's invoice: its amount. */
  readonly cost?: number;
  /** The part of `cost` that was settled without evidence. */
  readonly unprovenCost?: number;
  /** For a buyer's bill: what was paid or set off. */
  readonly settled?: number;
  /** For a member: when it confirmed its part. Null while that is not confirmed. */
  readonly confirmedAt?: Instant | null;
}

/** The key under which the notes of a joint action are stored. */
export const toBackingSubject = (actionId: string): string => `backing ${actionId}`;

export const toBillKey = (party: string, itemId: string): string => `${party}/${itemId}`;

export const toReportKey = (billKey: string, paymentId: string): string => `${billKey}/${paymentId}`;

const hasConfirmed = ({ current }: RecordedAction, member: string) =>
  current?.parts.some(({ enterpriseId, answer }) => enterpriseId === member && answer === 'CONFIRMED');

/**
 * Returns the notes that follow from a fact. `before` and `after` are the states around the fact's event: those of a
 * recorded action for a comparison, and those of an account for a bill.
 */
export function noteBacking(fact: ResultFact, before: unknown, after: unknown, asOf: Instant): BackingNote[] {
  if (fact.fact === 'compared' && fact.action.kind === 'recordedAction') {
    if (!hasConfirmed(after as RecordedAction, fact.enterprise)) return [{ id: fact.enterprise, confirmedAt: null }];
    return hasConfirmed(before as RecordedAction, fact.enterprise) ? [] : [{ id: fact.enterprise, confirmedAt: asOf }];
  }
  const account = after as OpenAccount;
  if (fact.fact === 'owedByBuyer') {
    const settled = orThrow(account.items.get(fact.id), 'the buyer’s bill').left - fact.open - fact.lost;
    return [{ id: toBillKey(account.whose.party.id, fact.id), paid: sumPayments(account, fact.id), settled }];
  }
  if (fact.fact !== 'item' || fact.heading !== 'billed') return [];
  const paid = sumPayments(account, fact.id);
  return paid === sumPayments(before as OpenAccount, fact.id)
    ? []
    : [{ id: toBillKey(fact.enterprise, fact.id), paid }];
}
