import type { Command, StreamState, StreamId } from '@jointly/kernel';
import { findItem, type AccountState } from '../state/account';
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
 * The status that an event gave an item. Here `open` also includes what was written off, which an item calls `lost`.
 */
type ItemStatus = { readonly settled: boolean } | { readonly open: number };

/**
 * Whether the item on the account still has the status that the causing event gave it. A process that starts over sends
 * the commands of old events again. They must change nothing if a later event changed the item.
 */
export function isStillTrue({ account }: CausingAccountLookups, itemId: string, status: ItemStatus): boolean {
  const item = account && findItem(account.state, itemId);
  if (!item || account.state.status === 'ABSENT') return false;
  const { items, open: openItemIds } = account.state;
  const isSettled = !partsOfBill(items, itemId).some((id) => openItemIds.has(id));
  return 'settled' in status ? status.settled === isSettled : status.open === item.open + item.lost;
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
