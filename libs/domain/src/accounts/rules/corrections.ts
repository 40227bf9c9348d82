// Finds the earlier items that an obligation changes, and the order in which it changes them. An obligation is what a
// joint action asks an account to post; `obligation.ts` explains its fields. An item's `nth` is its place in the order
// of posting, and `left` is the part of it that was not reversed. A "reduction" is an item by which the decision on a
// dispute lowered a bill.
import { sortBy, uniq, sumBy } from 'es-toolkit';
import { money, sumAmounts, sumMinor, type Money } from '@jointly/kernel';
import { getOrThrow } from '../../framework/get-or-throw';
import { isOfRecord } from '../chart';
import { findOriginalItemId, type OpenAccount } from '../state/account';
import { findChainId, firstBill, partsOfBill } from '../state/continued-bills';
import { isPrepayment, deferralId, isChangeByDispute, toObligationId, wholeBillId } from '../state/item-ids';
import type { Item, Items } from '../state/items';
import { reductionsOfBill, reductionsOfDecision } from './dispute-reductions';
import type { Obligation } from './obligation';
import { buildReversal } from './postings';
import { billsForSameThing, itemsForSameThing, originalsForSameThing, sharesDocument } from '../state/same-thing';
import { falseFirst, trueFirst } from './sort-keys';

const toId = ({ itemId }: Item): string => itemId;

const listDeferredParts = (items: Items, billId: string): string[] =>
  partsOfBill(items, billId).filter((id) => items.get(deferralId(id))?.undoes === billId);

/** The item, and those that are cancelled together with it. A decision on a dispute can have several reductions. */
const cancelledTogether = (items: Items, id: string): string[] =>
  uniq([...listDeferredParts(items, id), id, ...reductionsOfDecision(items, id).map(toId)]);

/**
 * Lists the ids of the earlier items that the obligation reduces, in the order in which it reduces them.
 * @param minor the obligation's amount. An increase reduces earlier credits, and a decrease reduces bills.
 */
export function listItemsToReduce(items: Items, obligation: Obligation, minor: number): string[] {
  const { undoes, corrects } = obligation;
  const undoneIds = undoes !== undefined && items.has(undoes) ? [undoes] : [];
  if (!corrects) return undoneIds.flatMap((id) => cancelledTogether(items, id));
  // A record has one amount for each party. Its latest change goes first, so that the rest keeps its due date.
  if (isOfRecord(obligation)) return originalsForSameThing(items, obligation).map(toId).reverse();
  if (minor > 0) return uniq([...undoneIds, ...creditsToTakeBack(items, obligation).map(toId)]);
  return listBillsToLower(items, obligation, undoneIds);
}

/**
 * How much corrections have taken off a record's credits since this bill of it was posted. A decrease gives that back
 * as a credit before it lowers the bill. Suppose that an outlay of 80 was corrected to 30 by a bill of 50, and the record
 * is then withdrawn. If it is entered again, the 30 are a credit again, and the bill stays as it was.
 */
export function sumCreditLostSince(items: Items, obligation: Obligation, billId: string): number {
  if (!obligation.corrects || !isOfRecord(obligation)) return 0;
  const changesCredit = (item: Item) => getOrThrow(items, findOriginalItemId(items, item.itemId)).minor < 0;
  const laterItems = itemsForSameThing(items, obligation).filter(({ nth }) => nth > getOrThrow(items, billId).nth);
  return Math.max(0, sumMinor(laterItems.filter((item) => changesCredit(item) && !isChangeByDispute(item))));
}

/**
 * Lists the ids of the bills that a decrease lowers, in that order.
 * @param undoneIds the id of the item that the obligation names in `undoes`, if the account has it
 */
function listBillsToLower(items: Items, obligation: Obligation, undoneIds: readonly string[]): string[] {
  const { undoes, document } = obligation;
  const bills = billsForSameThing(items, obligation);
  // A bill that was issued again is as old as the first bill for its debt.
  const newestDebtFirst = (bill: Item) => -firstBill(items, bill).nth;
  const newestBillFirst = (bill: Item) => -bill.nth;
  const newestFirst = sortBy(bills, [newestDebtFirst, newestBillFirst]);
  const namedIds = [...newestFirst.map(toId).filter((id) => wholeBillId(id) === undoes), ...undoneIds];
  if (document !== undefined) return uniq([...namedIds, ...listDebtsInOrderOfDocument(items, obligation).map(toId)]);
  // A bill that is computed again loses its latest increase first, so that what is still owed keeps its due date.
  const countsForReliability = (bill: Item) => bill.observed !== undefined;
  const isComputedBill = (bill: Item) => !bill.document && !isPrepayment(bill.itemId);
  const increases = newestFirst.filter(countsForReliability).filter(isComputedBill);
  // A bill is revised after a hand-out. That changes mostly what the goods cost, so the largest bill comes first.
  const remainingBills = obligation.revises ? sortBy(bills, [(bill) => -bill.minor]) : bills;
  return uniq([...increases.map(toId), ...namedIds, ...remainingBills.map(toId)]);
}

/** Lists the credits of the credit note that the obligation voids. */
const creditsToTakeBack = (items: Items, obligation: Obligation): Item[] =>
  itemsForSameThing(items, obligation).filter(
    (item) => item.minor < 0 && !isChangeByDispute(item) && toObligationId(item.itemId) === obligation.undoes,
  );

/**
 * Lists the debts in the order in which a credit note or a voided invoice lowers them:
 * 1. what the voiding of an earlier credit note has restored
 * 2. the bills for the same invoice, the latest first, and bills without an invoice
 * 3. prepayments
 * 4. the bills for other invoices
 * 5. a bill that replaces this invoice
 */
function listDebtsInOrderOfDocument(items: Items, obligation: Obligation): Item[] {
  const { replacedBy = [] } = obligation;
  const hasSameDocument = (item: Item) => sharesDocument(item, obligation);
  // A credit note that is entered again takes off exactly what the voiding of the first has restored.
  const isRestored = (item: Item) =>
    obligation.undoes === undefined && hasSameDocument(item) && !isChangeByDispute(item);
  const debts = itemsForSameThing(items, obligation).filter(
    (item) => item.minor > 0 && (item.undoes === undefined || isRestored(item)),
  );
  const isPrepaid = (item: Item) => isPrepayment(findChainId(items, item));
  // A voided credit note restores a bill, and can also post a new one. Both come first, the newest before the others.
  const firstRestoredPosition = debts.find(({ undoes }) => undoes !== undefined)?.nth ?? Infinity;
  const followsVoidedCreditNote = (item: Item) => isRestored(item) && item.nth >= firstRestoredPosition;
  const replacesThisInvoice = (item: Item) => replacedBy.includes(item.document ?? '');
  const isOfAnotherInvoice = (item: Item) => item.document !== undefined && !hasSameDocument(item) && !isPrepaid(item);
  return sortBy(debts, [
    trueFirst(followsVoidedCreditNote),
    falseFirst(replacesThisInvoice),
    falseFirst(isOfAnotherInvoice),
    falseFirst(isPrepaid),
    (item) => (hasSameDocument(item) ? -item.nth : item.nth),
  ]);
}

/** Lists the reductions that are cancelled together with a bill, so that nobody gets the same reduction twice. */
export function reductionsToTakeBack(items: Items, { corrects, amount, leaves }: Obligation, billId: string): Item[] {
  const cancelsWholeBill = amount === undefined && leaves === undefined;
  return corrects || cancelsWholeBill ? reductionsOfBill(items, billId) : [];
}

/**
 * The amount to post if the obligation names none: what is left of the item that it cancels. Reductions that a dispute
 * gave are cancelled too. Otherwise a new decision on the dispute would undo them, and the party would owe them again.
 */
export function calculateAmountToCancel(account: OpenAccount, obligation: Obligation): Money | undefined {
  const { items, currency } = account;
  const { itemId, undoes: cancelledId, leaves: stillOwed } = obligation;
  if (cancelledId === undefined || !items.has(cancelledId)) return undefined;
  const cancelledIds = cancelledTogether(items, cancelledId);
  const reversals = cancelledIds.map((id) => buildReversal(account, itemId, id));
  const reductions = cancelledIds.flatMap((id) => reductionsToTakeBack(items, obligation, id));
  const cancelledReductions = sumBy(reductions, ({ left }) => left);
  const minor = sumAmounts(reversals) - cancelledReductions;
  if (minor === 0) return undefined;
  const remainingDebt = stillOwed?.minor ?? 0;
  const cancelsCredit = minor > 0;
  if (cancelsCredit) return money(minor - remainingDebt, currency);
  // Cancelling a debt never increases what the party owes.
  return money(Math.min(0, minor + remainingDebt), currency);
}
