// Calculates takings: the totals that a party has paid towards each joint action, or received from it. There is one
// total for each kind of money, such as use, costs or capital.
// The `minor` of an item is above zero if the party owes it to the book or received it.
import { sumBy } from 'es-toolkit';
import { money } from '@jointly/kernel';
import { getOrThrow } from '../../framework/get-or-throw';
import { isOfRecord } from '../chart';
import type { Action, Taking, TakingKind } from '../events';
import type { Item, AccountState, OpenAccount } from './account';
import { itemsOfAction, signedAmountLeft } from './items';

/**
 * The totals that each ledger account of a joint action counts towards. The account `cost` counts towards two totals:
 * the costs that were incurred (`cost`), and the costs that were paid (`spent`).
 */
const totalsByAccount: Readonly<Record<string, readonly TakingKind[]>> = {
  use: ['use'],
  income: ['income'],
  cost: ['cost', 'spent'],
  capital: ['capital'],
};

/** The ledger account that an item counts for. A transfer names it in `to`, and any other item in `against`. */
const countedAccount = ({ to, against }: Item): string | undefined => to ?? against;

/** The totals of a joint action that may change when an item is posted, reversed, matched or set free. */
function totalsChangedBy(item: Item, before: Item | undefined): readonly TakingKind[] {
  // A recorded action has no surplus to share.
  const totals = isOfRecord(item) && item.to ? [] : (totalsByAccount[countedAccount(item) ?? ''] ?? []);
  // `bound` items are advances. One that was bound before has just been set free.
  return item.bound || before?.bound ? [...totals, 'advance'] : totals;
}

/**
 * Lists the party's totals that differ between two states of its account, with their new amounts.
 * @param changedItemIds the ids of all items that may differ between the two states
 */
export function changedTakings(before: OpenAccount, after: OpenAccount, changedItemIds: Iterable<string>): Taking[] {
  const candidates = new Map<string, Omit<Taking, 'amount'>>();
  for (const id of changedItemIds) {
    const item = getOrThrow(after.items, id);
    if (!item.action) continue;
    const action = { kind: item.action.kind, id: item.action.id };
    for (const total of totalsChangedBy(item, before.items.get(id)))
      candidates.set(`${total} ${action.kind} ${action.id}`, { action, of: total });
  }
  return [...candidates.values()].flatMap(({ action, of: total }) => {
    const minor = calculateNetReceived(after, action, total);
    const isChanged = minor !== calculateNetReceived(before, action, total);
    return isChanged ? [{ action, of: total, amount: money(minor, after.currency) }] : [];
  });
}

/** Calculates in minor units what came in from this party for a joint action. It is below zero if money went out. */
export function calculateNetReceived(account: AccountState, action: Action, total: TakingKind): number {
  if (account.status === 'ABSENT') return 0;
  if (total === 'waiver') return account.waivers?.get(action.id) ?? 0;
  const items = itemsOfAction(account.items, action);
  const postedTo = (name: string): Item[] => items.filter((item) => countedAccount(item) === name);
  if (total === 'advance') return sumBy(items, heldAsAdvance);
  if (total === 'spent') return sumBy(postedTo('cost'), (item) => amountReceived(item) + stillOwedByBook(item));
  return sumBy(postedTo(total), amountReceived);
}

/** What was given or received in advance, minus what was returned. */
const heldAsAdvance = (item: Item): number => (item.bound && item.undoes === undefined ? -signedAmountLeft(item) : 0);

/** Returns the part of an item that the book still has to pay. This part counts as a cost, but not as spent. */
const stillOwedByBook = ({ kind, minor, open }: Item): number => (kind === 'OBLIGATION' && minor < 0 ? open : 0);

/**
 * Calculates what one item adds to the money that came in from the party.
 * What is owed to the book counts once it is paid, and not if it was written off. What the book owes counts at once.
 * Of a write-off, only the matched part counts. `left` is what was not reversed of an item, `open` the part of that
 * which is not matched, and `lost` the part that was written off.
 */
function amountReceived({ kind, minor, undoes, left, open, lost }: Item): number {
  if (undoes !== undefined) return 0;
  if (kind === 'TRANSFER') return -Math.sign(minor) * left;
  if (kind === 'WRITE_OFF') return Math.sign(minor) * (left - open);
  return minor > 0 ? left - open - lost : -left;
}
