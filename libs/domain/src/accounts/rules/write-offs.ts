// The loss on a debt is the smaller of what was approved to be written off, and what is unpaid. A write-off keeps its
// approved amount in `left`, and counts in the books only as far as it is matched.
//
// Example: an unpaid bill of 100 is written off. A credit note of 30 lowers the loss to 70, and leaves 30 of the
// write-off unused (`open`). If that note is voided, these 30 cover the bill again.
//
// A match says for how much two items settle each other. An item's `changed` lists what its posting did to earlier
// matches. A `Draft` is a working copy of the account: `draft.by` is the item that is being posted, and `draft.changes`
// are its changes so far.
// `draft.reduce` lowers a match, which opens both items again. `draft.matchPair` matches what is open of two items.
// Both change the draft, by at most the given amount.
import { union } from 'es-toolkit';
import { sumMinor } from '@jointly/kernel';
import { findOriginalItemId, type Item, type Match } from '../state/account';
import { openItems } from '../state/balances';
import { billsOfDebt } from '../state/debts';
import { billsNamedBy, billsRestoringIncrease, sumAboveBase } from '../state/increases';
import { isSmallDifference } from '../state/item-ids';
import { allItems } from '../state/items';
import type { Draft } from './draft';
import { findWriteOff } from './lines';
import { listChanges, listCounterparts, sumRecovered } from './past-matches';
import { spareAmount } from './spare-credit';

/**
 * Matches what was written off of an item with another item instead, such as a late payment.
 * @param keptOpen how much of the other item must not be used
 */
export function replaceWriteOffs(draft: Draft, id: string, otherId: string, keptOpen = 0): void {
  const writeOffMatches = draft.getMatches(id).filter((match) => findWriteOff(draft, match));
  for (const match of writeOffMatches.toReversed()) {
    const available = draft.item(otherId).open - keptOpen;
    draft.reduce(match, available);
    draft.matchPair(id, otherId, available);
  }
}

/**
 * Lists the bills that a write-off covers. If it is `meantFor` a later increase of a debt, it covers only that
 * increase and what restores it, unless it has `coversDebt`. Release 0.6 could match it with another bill of the debt,
 * and it then covers them all.
 */
function listCoveredBills(draft: Draft, { meantFor, coversDebt }: Item, matchedBill: Item): Item[] {
  const { items } = draft.account;
  const namedBill = draft.item(meantFor ?? matchedBill.itemId);
  const bills = union(billsNamedBy(items, namedBill, coversDebt), billsRestoringIncrease(items, namedBill));
  return bills.some(({ itemId }) => itemId === matchedBill.itemId) ? bills : billsOfDebt(items, matchedBill);
}

/**
 * The most that a write-off may cover. If 800 were raised by 100 and are now billed as one amount of 850, a write-off of
 * that increase covers 50.
 */
function findMostCovered({ account: { items } }: Draft, { meantFor = '', coversDebt, minor }: Item): number {
  const bill = items.get(meantFor);
  const isForIncrease = bill && !coversDebt && Math.abs(minor) <= Math.abs(bill.minor);
  return isForIncrease && billsRestoringIncrease(items, bill).length > 0 ? sumAboveBase(items, bill) : Infinity;
}

/** After a correction of a debt, takes off its write-offs what they cover beyond their increases. */
export function limitWriteOffs(draft: Draft, correctionId: string): void {
  const lostBills = billsOfDebt(draft.account.items, draft.item(correctionId)).filter(({ lost }) => lost > 0);
  for (const writeOff of listCounterparts(draft, lostBills).filter(({ kind }) => kind === 'WRITE_OFF')) {
    const excess = () => writeOff.left - draft.item(writeOff.itemId).open - findMostCovered(draft, writeOff);
    for (const match of draft.getMatches(writeOff.itemId).toReversed()) draft.reduce(match, excess());
  }
}

/** Lets the unused part of each write-off cover what is open of its bills, as after a corrected credit note. */
export function applyWriteOffs(draft: Draft): void {
  const writeOffs = openItems(draft.account).filter((item) => item.kind === 'WRITE_OFF' && !isSmallDifference(item));
  for (const writeOff of writeOffs) {
    const [writtenOffBill] = listCounterparts(draft, [writeOff]);
    if (!writtenOffBill) continue;
    const bills = listCoveredBills(draft, writeOff, writtenOffBill);
    const keptOpen = Math.max(sumRecovered(draft, writeOff, bills), writeOff.left - findMostCovered(draft, writeOff));
    for (const { itemId } of bills)
      draft.matchPair(itemId, writeOff.itemId, draft.item(writeOff.itemId).open - keptOpen);
  }
}

/**
 * How much of a payment a debt can claim back: what had paid it before a correction released that, less what
 * corrections have matched with it since.
 */
function sumReleased(draft: Draft, { itemId }: Item, bills: readonly Item[]): number {
  const { items } = draft.account;
  const billIds = bills.map((bill) => bill.itemId);
  const isCorrection = (item: Item) =>
    item.itemId !== billIds[0] && billIds.includes(findOriginalItemId(items, item.itemId));
  const corrections = allItems(items).filter(isCorrection);
  const paysDebt = ({ debit, credit }: Match) =>
    (credit === itemId && billIds.includes(debit)) || (debit === itemId && billIds.includes(credit));
  const isByCorrection = ({ by }: Match) => corrections.some((correction) => correction.itemId === by);
  const changes = corrections.flatMap((item) => listChanges(draft, item));
  const released = -sumMinor(changes.filter((change) => paysDebt(change) && !isByCorrection(change)));
  return released - sumMinor(draft.getMatches(itemId).filter((match) => paysDebt(match) && isByCorrection(match)));
}

/**
 * Settles what a correction left open of a debt with the written-off part of its own payments. Suppose that a credit note
 * of 115 for a paid invoice was written off, and is entered again as 92. The loss is then 92, and the invoice stays paid.
 */
export function recoverLostPayments(draft: Draft, correctionId: string): void {
  for (const bill of billsOfDebt(draft.account.items, draft.item(correctionId)).filter(({ open }) => open > 0))
    for (const { itemId, kind, lost } of listCounterparts(draft, [bill]))
      if (kind === 'PAYMENT' && lost > 0) replaceWriteOffs(draft, itemId, bill.itemId);
}

/**
 * Gives a corrected debt its own payments back, in place of its write-offs. Otherwise a lower bill could leave the
 * party a credit while the book has a loss.
 */
export function returnPaymentsToDebt(draft: Draft, correctionId: string): void {
  const bills = billsOfDebt(draft.account.items, draft.item(correctionId));
  if (bills.every(({ lost }) => lost === 0)) return;
  for (const payment of listCounterparts(draft, bills)) {
    const isReservedForRefund = payment.minor < 0 && spareAmount(draft.account, payment.itemId) < payment.open;
    if (payment.kind === 'WRITE_OFF' || payment.open === 0 || isReservedForRefund) continue;
    for (const { itemId } of bills) draft.matchPair(itemId, payment.itemId);
    const otherCredit = Math.max(0, draft.item(payment.itemId).open - sumReleased(draft, payment, bills));
    for (const { itemId } of bills) replaceWriteOffs(draft, itemId, payment.itemId, otherCredit);
  }
}

/**
 * The reversal of a payment brings back the loss that it had recovered. A later payment that found nothing to pay then
 * recovers it instead. So it does not matter whether the right payment is entered before or after that reversal.
 */
export function recoverWithLaterPayments(draft: Draft, reversed: Item): void {
  const lostAgain = draft.changes.filter(({ minor, credit }) => minor > 0 && draft.item(credit).kind === 'WRITE_OFF');
  if (reversed.kind !== 'PAYMENT' || lostAgain.length === 0) return;
  const isLaterPayment = ({ kind, minor, nth, bound, payer }: Item) =>
    kind === 'PAYMENT' && minor < 0 && nth > reversed.nth && !bound && !payer;
  for (const { itemId } of openItems(draft.account).filter(isLaterPayment))
    for (const { debit } of lostAgain)
      replaceWriteOffs(draft, debit, itemId, draft.item(itemId).open - spareAmount(draft.account, itemId));
}
