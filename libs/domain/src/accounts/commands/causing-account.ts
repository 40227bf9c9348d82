import { sum, sumBy } from 'es-toolkit';
import type { Command, StreamState, StreamId } from '@jointly/kernel';
import { findItem, type AccountState, type Item } from '../state/account';
import { getMatches } from '../state/balances';
import { partsOfBill } from '../state/continued-bills';
import { isPrepayment } from '../state/item-ids';

/** A process sends some commands because of an event on an account. Such a command can look up that account. */
export interface CausingAccountLookups {
  readonly account?: StreamState<AccountState>;
}

export const withCausingAccount = ({ cause }: Pick<Command, 'cause'>): Readonly<Record<string, StreamId>> =>
  cause ? { account: cause.stream } : {};

/**
 * Whether the bill on the account still has the status that the causing event gave it. A process that starts over sends
 * the commands of old events again. They must change nothing if a later event changed the bill.
 */
export function isStillTrue(known: CausingAccountLookups, billId: string, status: { readonly settled: boolean }) {
  const parts = listParts(known, billId);
  return parts.length > 0 && status.settled === parts.every(({ open }) => open === 0);
}

/**
 * Says how much of a bill is open or written off, in all its parts. The result is undefined if no part still has the
 * amount that the causing event `reported`. Another command then reports the newer amount.
 */
export function findUnpaid(known: CausingAccountLookups, billId: string, reported: number): number | undefined {
  const amounts = listParts(known, billId).map(({ open, lost }) => open + lost);
  return amounts.includes(reported) ? sum(amounts) : undefined;
}

/** Says by how much a bill is now lower than when it was issued. */
export function findReduction(known: CausingAccountLookups, billId: string): number {
  const parts = listParts(known, billId);
  return (parts[0]?.minor ?? 0) - sumBy(parts, ({ left }) => left);
}

function listParts({ account }: CausingAccountLookups, billId: string): Item[] {
  const state = account?.state;
  return state?.status === 'OPEN' ? partsOfBill(state.items, billId).flatMap((id) => findItem(state, id) ?? []) : [];
}

/**
 * Whether the bill was settled with money that became free when a bill of another joint action was taken back. If that
 * bill is issued again, it gets the money back.
 */
export function isSettledByCorrection({ account }: CausingAccountLookups, billId: string): boolean {
  const state = account?.state;
  if (state?.status !== 'OPEN') return false;
  return partsOfBill(state.items, billId).some((id) => {
    const lastMatch = getMatches(state, id).findLast(({ minor }) => minor > 0);
    const cause = findItem(state, lastMatch?.by);
    const isCorrection = cause?.kind === 'OBLIGATION' && cause.undoes !== undefined && !isPrepayment(cause.itemId);
    return isCorrection && cause.action?.id !== findItem(state, id)?.action?.id;
  });
}
