// Looks into the history of an account's matches, so that a bill that is issued again can be settled as it was before.
//
// A match says how much of a `debit`, such as a bill, a `credit` settles, such as a payment or a write-off. `by` names
// the posting that made it, and an item's `changed` lists what its posting did to earlier matches. A write-off is
// "recovered" as far as money takes its place. A `Draft` is the working copy of an account during a posting.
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

/**
 * How much of a write-off later payments of these bills have replaced. If 100 were written off and 40 then paid, that
 * is 40. This much may not be written off again without a new approval.
 */
export function sumRecovered(draft: Draft, { itemId }: Item, bills: readonly Item[]): number {
  const changes = listCounterparts(draft, bills)
    .filter(({ kind, left }) => kind === 'PAYMENT' && left > 0)
    .flatMap((payment) => listChanges(draft, payment));
  return -sumMinor(changes.filter(({ debit, credit, minor }) => minor < 0 && [debit, credit].includes(itemId)));
}

/**
 * When a correction lowers a debt, the credit that it frees can take the place of a write-off on another part of the
 * debt. If the lowered amount is billed again, this frees up to `limit` of that credit, so that the write-off can cover
 * its part again.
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
