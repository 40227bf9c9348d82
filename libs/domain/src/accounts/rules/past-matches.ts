// Reads from a draft of an account what its items were matched with before, and what their postings changed of that.
import { uniq } from 'es-toolkit';
import { sumMinor } from '@jointly/kernel';
import type { Item } from '../state/account';
import type { Draft } from './draft';

/** The items that are or once were matched with any of these. */
export const listCounterparts = (draft: Draft, items: readonly Item[]): Item[] =>
  uniq(
    items.flatMap(({ itemId }) =>
      draft.getMatches(itemId).map(({ debit, credit }) => draft.item(debit === itemId ? credit : debit)),
    ),
  );

/** What an item's posting changed of matches. For the item that is being posted, these are the changes so far. */
export const listChanges = (draft: Draft, { itemId, changed }: Item) => (itemId === draft.by ? draft.changes : changed);

/** How much of a write-off later payments of these bills have replaced. That much of its approval is used up. */
export function sumRecovered(draft: Draft, { itemId }: Item, bills: readonly Item[]): number {
  const changes = listCounterparts(draft, bills)
    .filter(({ kind, left }) => kind === 'PAYMENT' && left > 0)
    .flatMap((payment) => listChanges(draft, payment));
  return -sumMinor(changes.filter(({ debit, credit, minor }) => minor < 0 && [debit, credit].includes(itemId)));
}
