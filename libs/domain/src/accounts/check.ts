// Checks accounts for auditors: computes from the events what the account should hold, and compares.
// A match says how much of a debit, such as a bill, a credit has settled. An item's `left` is the part of its amount
// that was not reversed, and `open` is the part of `left` that is not matched. Amounts are in minor units.
import { Map } from 'immutable';
import { sumBy } from 'es-toolkit';
import { sumMinor, type RecordedEvent } from '@jointly/kernel';
import type { AccountEvent, Posting } from './events';
import type { Standing } from './events/schemas';
import { noAccount, findItem, type AccountState } from './state/account';
import { evolveAccount } from './state/evolve';
import type { Item } from './state/items';

/** An account as its events describe it, with sums that are counted separately to check it. */
export interface CheckedAccount {
  readonly state: AccountState;
  /** The sum of all entries for the party. */
  readonly balance: number;
  /** The open amounts of all items, for and against the party. */
  readonly open: number;
  /** The matched amount of each item, computed from the matches alone. */
  readonly matched: Map<string, number>;
}

export const emptyCheck: CheckedAccount = { state: noAccount, balance: 0, open: 0, matched: Map() };

/** The open amount of an item in the books, which contain only the matched part of a write-off. */
const openInBooks = (state: AccountState, id: string): number => {
  const item = findItem(state, id);
  return item && item.kind !== 'WRITE_OFF' ? Math.sign(item.minor) * item.open : 0;
};

/**
 * Adds one event and returns its faults: an entry that does not balance, an item that is matched for more than its
 * amount, a status that contradicts the matches, or books that contradict the items. Only what the event changes is
 * checked, however long the account is.
 * @param state the account after the event, if the caller has folded it
 */
export function checkEvent(
  before: CheckedAccount,
  event: RecordedEvent<AccountEvent>,
  state = evolveAccount(before.state, event),
): CheckedAccount & { faults: string[] } {
  // `lines` is the double entry, `matches` are changes of matches, and `standing` is the new status of affected items.
  const { lines = [], matches = [], standing = [] } = event.data as Partial<Posting>;
  const linesOfParty = lines.filter(({ account }) => account === `party:${state.whose.party.id}`);
  // The two steps that move an item to another day cancel each other out.
  const balance = before.balance + (event.type === 'ItemRedated' ? 0 : sumMinor(linesOfParty));
  // `matched` is a map of Immutable.js, so `set` returns a changed copy.
  let { matched } = before;
  for (const { debit, credit, minor } of matches)
    for (const id of [debit, credit]) matched = matched.set(id, (matched.get(id) ?? 0) + minor);
  const openChange = sumBy(standing, ({ itemId }) => openInBooks(state, itemId) - openInBooks(before.state, itemId));
  const open = before.open + openChange;
  const faults = standing.flatMap((recordedStatus) => {
    const { itemId } = recordedStatus;
    return findFault(state.items.get(itemId), recordedStatus, matched.get(itemId) ?? 0) ?? [];
  });
  const imbalance = sumMinor(lines);
  if (imbalance !== 0) faults.push(`its lines come to ${imbalance} instead of 0`);
  if (balance !== open) faults.push(`the books say ${balance} and the items ${open}`);
  return { state, balance, open, matched, faults };
}

/** Compares an item with the status that the event recorded, and with the sum of its matches. */
function findFault(item: Item | undefined, { itemId, open: recorded }: Standing, matched: number): string | undefined {
  if (!item || item.open < 0 || item.left < 0 || item.left > Math.abs(item.minor))
    return `${itemId} is matched or taken back more than once`;
  // Reversals and transfers are never matched.
  const canBeMatched = item.undoes === undefined && item.kind !== 'TRANSFER';
  if (canBeMatched && item.left !== item.open + matched)
    return `${itemId} has ${item.left}, which is not what is matched of it and what is open`;
  return item.open === recorded ? undefined : `${itemId} is said to have ${recorded} open, and has ${item.open}`;
}
