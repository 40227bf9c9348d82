// Reads from a draft of an account what its items were matched with before, and what their postings changed of that.
import { uniq } from 'es-toolkit';
import { sumMinor, type Instant } from '@jointly/kernel';
import type { NewItem } from '../events';
import type { Item, OpenAccount } from '../state/account';
import { allItems, requireItemDate } from '../state/items';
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

/**
 * A payment can recover a loss in December, and be returned in January. The books have no loss in between, so a
 * correction of the write-off can't count before January. For such a correction, this lists the days of these returns.
 */
export function listDatesOfReturns({ items, entered }: OpenAccount, item: NewItem, draft: Draft): Instant[] {
  const isCorrection = item.undoes !== undefined || entered.get(item.itemId)?.replaces !== undefined;
  if (item.kind !== 'WRITE_OFF' || !isCorrection) return [];
  const billIds = draft.changes.map(({ debit }) => debit);
  const hasRestoredLoss = ({ changed }: Item) =>
    changed.some(
      ({ debit, credit, minor }) => minor > 0 && billIds.includes(debit) && draft.item(credit).kind === 'WRITE_OFF',
    );
  return allItems(items)
    .filter((reversal) => reversal.kind === 'PAYMENT' && reversal.left > 0 && hasRestoredLoss(reversal))
    .filter((reversal) => reversal.undoes && requireItemDate(reversal) > requireItemDate(draft.item(reversal.undoes)))
    .map(requireItemDate);
}
