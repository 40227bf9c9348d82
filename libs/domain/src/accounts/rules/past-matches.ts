// Looks into the history of an account's matches, so that a bill that is issued again can be settled as it was before.
//
// A match says how much of a `debit`, such as a bill, a `credit` settles, such as a payment or a write-off. `by` names
// the posting that made it, and an item's `changed` lists what its posting did to earlier matches. A write-off is
// "recovered" as far as money takes its place. A `Draft` is the working copy of an account during a posting.
//
// An item's `left` is the part that was not reversed, and `open` is the part of that which is not matched. A payment of
// 40 that settles a bill has 40 left and 0 open. A change with `minor` below zero lowered a match.
import { groupBy, uniq } from 'es-toolkit';
import { sumMinor } from '@jointly/kernel';
import type { Item, Match } from '../state/account';
import { regainsPayments } from '../state/debt-of-bill';
import { toObligationId } from '../state/item-ids';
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

const isUnreversedPayment = ({ kind, left }: Item): boolean => kind === 'PAYMENT' && left > 0;

const lowersMatchOf = (itemId: string, { debit, credit, minor }: Match): boolean =>
  minor < 0 && [debit, credit].includes(itemId);

/**
 * How much of a write-off later payments of these bills have replaced. If 100 were written off and 40 then paid, that
 * is 40. This much may not be written off again without a new approval.
 */
export function sumRecovered(draft: Draft, { itemId }: Item, bills: readonly Item[]): number {
  const changes = listCounterparts(draft, bills)
    .filter(isUnreversedPayment)
    .flatMap((payment) => listChanges(draft, payment));
  return -sumMinor(changes.filter((change) => lowersMatchOf(itemId, change)));
}

/** Only a write-off with an unused part can cover a bill again. One that was reversed has none. */
const isUnusedWriteOff = ({ kind, open }: Item): boolean => kind === 'WRITE_OFF' && open > 0;

/**
 * Frees up to `limit` of a credit that a correction had put in the place of a write-off, on one or several bills.
 *
 * Example: a bill of 800 is written off and then raised by 100, which the member's credit settles. A correction takes
 * the increase back, so the freed 100 go to the first bill, and the loss falls to 700. When the increase is billed
 * again, this frees the 100 for it, and the write-off can cover all 800 again.
 */
export function undoRecovery(draft: Draft, creditId: string, correction: Item, limit: number): void {
  const replacedWriteOff = ({ debit, credit, by }: Match) => {
    // A correction of several increases has one posting for each. Only the last of them matches the freed credit.
    const isByCorrection = toObligationId(by) === toObligationId(correction.itemId);
    const loweredWriteOff = (change: Match) =>
      lowersMatchOf(debit, change) && isUnusedWriteOff(draft.item(change.credit));
    return credit === creditId && isByCorrection && draft.item(by).changed.some(loweredWriteOff);
  };
  let amountToFree = limit;
  for (const match of draft.getMatches(creditId).filter(replacedWriteOff)) {
    draft.reduce(match, amountToFree);
    amountToFree -= Math.min(amountToFree, match.minor);
  }
}

/** How much of a credit the bill at the place `nth` in the order of posting got back from the corrections before it. */
export interface Regained {
  readonly credit: string;
  readonly nth: number;
  minor: number;
}

/**
 * Lists the credit that a bill got back when it was issued again, and has lost since, such as to a bill with a better
 * claim. If the bill is issued a third time, it may not take that credit back.
 */
export function listRegainedAndLost(draft: Draft, bill: Item): Regained[] {
  if (!regainsPayments(bill)) return [];
  // An outlay that was reversed to correct its day is posted again, so no other bill has got it.
  const changes = (bill.lostMatches ?? []).filter(
    ({ by, credit }) => by === bill.itemId && draft.item(credit).left > 0,
  );
  return Object.entries(groupBy(changes, ({ credit }) => credit))
    .map(([credit, ofCredit]) => ({ credit, nth: bill.nth, minor: -sumMinor(ofCredit) }))
    .filter(({ minor }) => minor > 0);
}
