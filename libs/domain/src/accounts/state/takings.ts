// The totals that a party has paid towards each joint action, or received from it. An account is in the book of the
// association or of a consortium. The `minor` of an item is above zero if the party owes it to the book or received it.
import { money } from '@jointly/kernel';
import type { Action, Taking, TakingKind } from '../events';
import { itemsOfAction } from './items';
import type { Item, AccountState, OpenAccount } from './account';

/** The accounts of a joint action that have a total of the same name. */
const kinds: ReadonlySet<string | undefined> = new Set<TakingKind>(['use', 'income', 'cost', 'capital']);

/** The account of the joint action that an item changes: the receiving one of a transfer, else the opposite one. */
const accountOf = ({ to, against }: Item): string | undefined => to ?? against;

/** The totals of a joint action that may change when an item is posted, reversed, matched or set free. */
function totalsChangedBy(item: Item, before: Item | undefined): readonly TakingKind[] {
  const account = accountOf(item);
  // A cost has two totals: what the book owes or has paid, and what it has paid.
  const totals = account === 'cost' ? (['cost', 'spent'] as const) : kinds.has(account) ? [account as TakingKind] : [];
  // `bound` items are advances. One that was bound before has just been set free.
  return item.bound || before?.bound ? [...totals, 'advance'] : totals;
}

/** The totals of joint actions for this party that changed, among all affected items. */
export function takingsOf(before: OpenAccount, after: OpenAccount, touched: Iterable<string>): Taking[] {
  const found = new Map<string, Omit<Taking, 'amount'>>();
  for (const id of touched) {
    const item = after.items.get(id)!;
    if (!item.action) continue;
    const action = { kind: item.action.kind, id: item.action.id };
    for (const total of totalsChangedBy(item, before.items.get(id)))
      found.set(`${total} ${action.kind} ${action.id}`, { action, of: total });
  }
  return [...found.values()].flatMap(({ action, of: total }) => {
    const minor = netReceived(after, action, total);
    const isChanged = minor !== netReceived(before, action, total);
    return isChanged ? [{ action, of: total, amount: money(minor, after.currency) }] : [];
  });
}

/** In minor units: what came in for a joint action by this party or, below zero, went out. */
export const netReceived = (account: AccountState, action: Action, total: TakingKind): number => {
  if (account.status === 'ABSENT') return 0;
  if (total === 'waiver') return account.waivers?.get(action.id) ?? 0;
  const items = itemsOfAction(account.items, action);
  const isSpent = total === 'spent';
  if (total === 'advance') return items.reduce((sum, item) => (item.bound ? sum + heldIn(item) : sum), 0);
  const isCounted = (item: Item): boolean => accountOf(item) === (isSpent ? 'cost' : total);
  return items.reduce((sum, item) => (isCounted(item) ? sum + movedBy(item) + (isSpent ? unpaid(item) : 0) : sum), 0);
};

/** What was given or received in advance, minus what was returned. */
const heldIn = ({ minor, undoes, left }: Item): number => (undoes === undefined ? -Math.sign(minor) * left : 0);

/** What the book still owes. It counts as a cost, but not as spent. */
const unpaid = ({ kind, minor, open }: Item): number => (kind === 'OBLIGATION' && minor < 0 ? open : 0);

/**
 * What is owed to the book counts once it is paid, and not if it was written off. What the book owes counts at once.
 * Of a write-off, only the matched part counts. `left` is what was not reversed of an item, `open` the part of that
 * which is not matched, and `lost` the part that was written off.
 */
function movedBy({ kind, minor, undoes, left, open, lost }: Item): number {
  if (undoes !== undefined) return 0;
  if (kind === 'TRANSFER') return -Math.sign(minor) * left;
  if (kind === 'WRITE_OFF') return Math.sign(minor) * (left - open);
  return minor > 0 ? left - open - lost : -left;
}
