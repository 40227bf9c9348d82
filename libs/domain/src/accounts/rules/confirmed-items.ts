// Posts an entry that a second person has confirmed. A payment can bring a second item, its "difference": a gain or
// loss from exchange rates, or a small rest that is written off.
import { omit, sortBy, sumBy, uniq } from 'es-toolkit';
import { ifSet, type Money } from '@jointly/kernel';
import { getOrThrow } from '../../framework/get-or-throw';
import { endOfDueDay } from '../due-day';
import type { NewItem } from '../events';
import { sumShown } from '../member-record/shown-amounts';
import { currentDueDate, reversalChain, type Entered, type Items, type OpenAccount } from '../state/account';
import { settlingCredits } from '../state/balances';
import { partsOfBill } from '../state/continued-bills';
import { chooseDebtId } from '../state/debt-of-bill';
import { billsOfDebt } from '../state/debts';
import { billsNamedBy } from '../state/increases';
import { differenceId, replacedReversalId } from '../state/item-ids';
import { isPostedAfter, type Item } from '../state/items';
import type { PostingOptions } from './effects';
import { findExchangeDifference } from './exchange-difference';
import { Postings, buildReversal } from './postings';
import { findSmallDifference } from './small-difference';

/**
 * Posts the entry and matches it with the bills that it names. A wrong entry that it replaces is reversed first.
 * @param smallDifferenceLimit the largest difference that the association lets go
 */
export function postEntry(
  postings: Postings,
  entry: Entered,
  smallDifferenceLimit: Money | undefined,
  timeZone: string,
): void {
  const item = omit(entry, [
    'enteredBy',
    'needsTwoApprovals',
    'firstApprovedBy',
    'instalments',
    'settledAmount',
    'hasEvidence',
    'meantFor',
    'coversDebt',
    'alsoFor',
    'replaces',
  ]);
  const { account } = postings;
  const { undoes } = item;
  if (undoes !== undefined)
    return postReversal(postings, item, undoes, {
      isLate: (bill) => wasSettledLate(account, bill.itemId, undoes, timeZone),
    });

  const { meantFor: firstBill, alsoFor: furtherBills = [], replaces } = entry;
  // The reversal opens the bills that the wrong entry had settled. `isFollowed` keeps other credit from settling them
  // before the right entry does. A wrong entry on another party's account (`movedFrom`) is reversed there instead.
  if (replaces && !item.movedFrom)
    reverseReplaced(postings, replacedReversalId(item.itemId), replaces, { isFollowed: true });
  const namedIds = firstBill === undefined ? [] : [firstBill, ...furtherBills];
  const { items, whose } = postings.account;
  const bills = listBillsToSettle(items, entry, namedIds);
  const debtField = replaces &&
    item.kind === 'OBLIGATION' && {
      debtId: chooseDebtId(items, whose.party, item, { corrects: false, namedId: replaces }),
    };
  const exchangeDifference = findExchangeDifference(entry);
  if (exchangeDifference) postWithExchangeDifference(postings, item, exchangeDifference, bills);
  else postings.post({ ...item, ...debtField }, bills);

  if (item.kind !== 'PAYMENT' || item.foreignAmount) return;
  const smallDifference = findSmallDifference(postings.account, item.itemId, smallDifferenceLimit);
  if (smallDifference) postings.post(smallDifference.writeOff, [smallDifference.openItemId]);
}

/** Whether a bill that counts for reliability was overdue when the reversed item, or another that settles it, was posted. */
function wasSettledLate(account: OpenAccount, billId: string, reversedId: string, timeZone: string): boolean {
  const bill = account.items.get(billId);
  const dueAt = bill && currentDueDate(account.items, bill);
  if (!bill?.observed || !dueAt) return false;
  const credits = settlingCredits(account, bill).map(({ credit }) => credit);
  const lateAfter = endOfDueDay(dueAt, timeZone);
  // An early payment can reach an overdue bill late, when another bill frees it.
  // `sumShown` is what the account showed as open at that time.
  if (sumShown([bill], lateAfter) > 0) return true;
  return [getOrThrow(account.items, reversedId), ...credits].some((item) => isPostedAfter(item, lateAfter));
}

/**
 * Lists the bills of the named debts, each debt's by their due dates. The named bills come first if the amount is
 * exactly theirs, or is in their foreign currency.
 */
function listBillsToSettle(
  items: Items,
  { kind, amount, settledAmount, coversDebt }: Entered,
  namedIds: readonly string[],
): string[] {
  // One invoice can also bill a prepayment again, which is another debt.
  const ids = kind === 'PAYMENT' ? namedIds.flatMap((id) => partsOfBill(items, id)) : namedIds;
  // A debt is a first bill with all that replace or raise it. A write-off that names an increase covers only the
  // increase, unless it has `coversDebt`.
  const listBills = (bill: Item) =>
    kind === 'WRITE_OFF' ? billsNamedBy(items, bill, coversDebt) : billsOfDebt(items, bill);
  const wholeDebts = ids
    .flatMap((id) => sortBy(listBills(getOrThrow(items, id)), [(bill) => currentDueDate(items, bill)]))
    .map(({ itemId }) => itemId);
  const isExact = sumBy(namedIds, (id) => getOrThrow(items, id).open) === Math.abs(amount.minor);
  return uniq(isExact || settledAmount ? [...namedIds, ...wholeDebts] : wholeDebts);
}

function postWithExchangeDifference(
  postings: Postings,
  payment: NewItem,
  difference: NewItem,
  bills: readonly string[],
): void {
  const isGain = difference.amount.minor > 0;
  if (isGain) {
    // The gain settles a part of the bill, and the payment settles the rest.
    postings.post(difference, bills);
    postings.post(payment, bills);
  } else {
    // The loss takes its part of the payment before that reaches the bill.
    postings.post(difference);
    postings.post(payment, [difference.itemId, ...bills]);
  }
}

/** Reverses a wrong entry with its own date. */
export function reverseReplaced(postings: Postings, itemId: string, wrongId: string, options?: PostingOptions): void {
  const reversal = buildReversal(postings.account, itemId, wrongId);
  const { datedAt } = getOrThrow(postings.account.items, wrongId);
  postReversal(postings, { ...reversal, ...ifSet({ datedAt }) }, wrongId, options);
}

/** Reverses an item, and with it the difference that came with it, if any. */
function postReversal(postings: Postings, reversal: NewItem, reversedId: string, options?: PostingOptions): void {
  const { account } = postings;
  if (!account.items.has(differenceId(reversedId))) return postings.post(reversal, [], options);
  const differenceReversal = {
    ...buildReversal(account, differenceId(reversal.itemId), differenceId(reversedId)),
    ...ifSet({ datedAt: reversal.datedAt }),
  };
  // Reversals alternate: the first takes the payment back, the second restores it, the third takes it back again.
  const earlierReversals = reversalChain(account.items, reversedId).length - 1;
  const restoresPayment = earlierReversals % 2 === 1;
  // The difference is restored before its payment and taken back after it, so that the payment finds its old matches.
  const inOrder = restoresPayment ? [differenceReversal, reversal] : [reversal, differenceReversal];
  for (const item of inOrder) postings.post(item, [], options);
}
