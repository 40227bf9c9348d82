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

/**
 * A correction can move a credit from the amount that it takes off a debt to a part that was written off. If that amount
 * is billed again, this frees up to `limit` of the credit, and the write-off covers its part again.
 */
export function undoRecovery(draft: Draft, creditId: string, correction: Item, limit: number): void {
  const recoveries = correction.changed.filter(
    ({ credit, minor }) => minor < 0 && draft.item(credit).kind === 'WRITE_OFF' && draft.item(credit).open > 0,
  );
  const recoveredIds = recoveries.map(({ debit }) => debit);
  const match = draft
    .getMatches(creditId)
    .find(({ debit, credit, by }) => credit === creditId && by === correction.itemId && recoveredIds.includes(debit));
  if (match) draft.reduce(match, limit);
}
