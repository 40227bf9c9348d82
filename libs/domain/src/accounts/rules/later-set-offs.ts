// A set-off settles a bill with money that the book owed the member, such as rent or proceeds. If the member had paid
// that bill before, and the payment is entered late, the money goes where it would have gone on its own day.
import { sortBy } from 'es-toolkit';
import { latest, type Instant } from '@jointly/kernel';
import { currentDueDate, type Item } from '../state/account';
import { freeCredit } from '../state/balances';
import { firstBill, ownCharges } from '../state/continued-bills';
import { findHold } from '../state/disputed-bills';
import { findKnownDate } from '../state/items';
import type { Draft } from './draft';
import { listPayableDebts, mostReleasedMatches } from './members-payments';

export interface FreedCredit {
  readonly creditId: string;
  readonly setOffAt: Instant;
}

/**
 * Undoes the set-offs on a bill that came after a payment was made, so that the payment can settle the bill.
 */
export function releaseLaterSetOffs(draft: Draft, billId: string, paymentId: string): FreedCredit[] {
  const freedCredits: FreedCredit[] = [];
  const { paidAt = '', open } = draft.item(paymentId);
  for (const match of draft.getMatches(billId).slice(-mostReleasedMatches).toReversed()) {
    const credit = draft.item(match.credit);
    // The match also counts as later if a later credit caused it, as when a returned prepayment frees an old payment.
    const cause = draft.account.items.get(match.by);
    const laterCredit = [cause, credit].find((item) => isCreditAfter(item, paidAt));
    const setOffAt = laterCredit && findKnownDate(laterCredit);
    const isLaterSetOff = match.debit === billId && setOffAt !== undefined && !credit.guaranteed;
    // What an owner earns by using its own asset stays set off against the bill for that use.
    if (!isLaterSetOff || ownCharges(draft.account.items, match.credit).length > 0) continue;
    // `reduce` undoes the match only until the open bill is as large as the payment.
    const missingRoom = open - draft.item(billId).open;
    draft.reduce(match, missingRoom);
    // Money that is reserved for a joint action (`bound`), or that another `payer` gave, goes to no other debt.
    if (missingRoom > 0 && !credit.bound && !credit.payer) freedCredits.unshift({ creditId: match.credit, setOffAt });
  }
  return freedCredits;
}

/** Whether the item is an amount that the book owes the member, and is dated after this time. */
function isCreditAfter(item: Item | undefined, time: string): boolean {
  if (item?.kind !== 'OBLIGATION') return false;
  return item.minor < 0 && (findKnownDate(item) ?? '') > time;
}

/** Matches a freed credit with the debts that it would have met first: those that were billed and not in dispute. */
export function setOffAgain(draft: Draft, { creditId, setOffAt }: FreedCredit): void {
  const { items } = draft.account;
  const payableFrom = (debt: Item): Instant => {
    const metAt = latest(setOffAt, findKnownDate(firstBill(items, debt)) ?? setOffAt);
    return findHold(items, debt, metAt)?.until ?? metAt;
  };
  const debts = sortBy(listPayableDebts(draft), [payableFrom, (debt) => currentDueDate(items, debt) ?? debt.paidAt]);
  for (const debt of debts) draft.match(debt.itemId, creditId, freeCredit(draft.account));
}
