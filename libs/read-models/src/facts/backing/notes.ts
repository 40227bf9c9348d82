// Notes what stands behind savings besides the officers' word: payments of bills, and members' confirmations.
import { sumPayments, type OpenAccount, type RecordedAction } from '@jointly/domain';
import { orThrow, type Instant, type ResultFact } from '@jointly/kernel';

/** About a bill, or about the member with this id. A later note replaces an earlier one. */
export interface BackingNote {
  readonly id: string;
  readonly paid?: number;
  /** For a buyer's bill: what was paid or set off. */
  readonly settled?: number;
  readonly confirmedAt?: Instant | null;
}

export const toBackingSubject = (actionId: string): string => `backing ${actionId}`;

export const toBillKey = (party: string, itemId: string): string => `${party}/${itemId}`;

const hasConfirmed = ({ current }: RecordedAction, member: string) =>
  current?.parts.some(({ enterpriseId, answer }) => enterpriseId === member && answer === 'CONFIRMED');

/** The states are those of the stream that stated the fact. */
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
