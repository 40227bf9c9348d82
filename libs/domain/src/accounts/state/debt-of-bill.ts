// Decides which debt a new bill belongs to. A posting records the answer in `debtId`. Earlier releases did not, so the
// fold finds it for their postings in the same way.
import { maxBy } from 'es-toolkit';
import { isOfRecord } from '../chart';
import type { NewItem, Party } from '../events';
import { itemsForSameThing, listDocumentNumbers, sharesDocument } from './same-thing';
import { billsOfDebt, findDebtId, sumOfDebt } from './debts';
import { isPrepayment, wholeBillId } from './item-ids';
import { itemsOfAction, type Item, type Items } from './items';

/** What a joint action says about a bill. */
interface Intent {
  /** Whether it changes earlier bills for the same thing. */
  readonly corrects: boolean;
  /** The item that it replaces or raises. */
  readonly namedId?: string | undefined;
  /** Set for the posting of an earlier release, which has to stay in the debt that it had then. */
  readonly isInferred?: true;
  /** Set if it voids no credit note. It then joins no debt that an invoice with another number still bills. */
  readonly isNewInvoice?: boolean;
}

/**
 * A change without an invoice, as after a hand-out, is mostly about the goods. Theirs is the largest bill, unless that
 * was voided and not issued again.
 */
export function findBillForGoods(items: Items, bills: readonly Item[]): Item | undefined {
  const standingBills = bills.filter((bill) => !isVoided(items, bill));
  return maxBy(standingBills.length > 0 ? standingBills : bills, ({ minor }) => minor);
}

/** Whether nothing is left of a bill's debt, and the supplier's paper was the last to lower it. */
function isVoided(items: Items, bill: Item): boolean {
  if (!bill.action || sumOfDebt(items, bill, 'left') > 0) return false;
  const isOfDebt = (item: Item) => findDebtId(items, item) === findDebtId(items, bill);
  return itemsOfAction(items, bill.action).findLast(isOfDebt)?.document !== undefined;
}

const isOfPurchase = ({ action }: NewItem): boolean => action?.kind === 'bulkPurchase' || action?.kind === 'orderRound';

/** Earlier releases corrected the bills for purchases, rounds, contributions, the use of assets, and lots of sales. */
function inferIntent(bill: NewItem): Intent {
  const { action, against } = bill;
  if (action?.part === undefined) return { corrects: isOfPurchase(bill) };
  if (action.part.startsWith('funding_')) return { corrects: against === 'capital' };
  return { corrects: action.kind === 'jointSale' || (action.kind === 'sharedAsset' && against !== 'income') };
}

/** Returns the id of the debt that a bill joins, or the bill's own id if it begins a debt. */
export function chooseDebtId(items: Items, party: Party, bill: NewItem, intent?: Intent): string {
  const earlierBill = findEarlierBill(items, party, bill, intent ?? { ...inferIntent(bill), isInferred: true });
  return earlierBill ? findDebtId(items, earlierBill) : bill.itemId;
}

function findEarlierBill(items: Items, party: Party, bill: NewItem, intent: Intent): Item | undefined {
  const { corrects, namedId, isNewInvoice = false } = intent;
  if (isOfRecord(bill)) return listEarlierBills(items, bill)[0];
  const isOwedToParty = bill.amount.minor < 0;
  if (isOwedToParty && party.kind === 'MEMBER') return undefined;
  const linkedBill = [bill.continues?.billId, wholeBillId(bill.itemId), namedId]
    .flatMap((id = '') => items.get(id) ?? [])
    .find((item) => isBillLike(item, bill));
  if (linkedBill) return linkedBill;
  if (isOwedToParty) return party.kind === 'SUPPLIER' ? findVoidedInvoice(items, bill, isNewInvoice) : undefined;
  // A member owes a sale only what it was credited too much, however often the proceeds are shared.
  const isOwedToSale = party.kind === 'MEMBER' && bill.action?.kind === 'jointSale';
  if (corrects || isOwedToSale) return findCorrectedBill(items, bill, intent);
  const isCreditNote = party.kind === 'SUPPLIER' && isNewInvoice && isOfPurchase(bill);
  return isCreditNote ? findVoidedInvoice(items, bill, isNewInvoice) : undefined;
}

const isBillLike = ({ kind, undoes, minor }: Item, { amount }: NewItem): boolean =>
  kind === 'OBLIGATION' && undoes === undefined && Math.sign(minor) === Math.sign(amount.minor);

function listEarlierBills(items: Items, bill: NewItem): Item[] {
  const { action } = bill;
  return action ? itemsForSameThing(items, { ...bill, action }).filter((item) => isBillLike(item, bill)) : [];
}

/** A prepayment and the final bill are two debts. So are the bills for two invoices, such as goods and freight. */
function findCorrectedBill(items: Items, bill: NewItem, { isNewInvoice, isInferred }: Intent): Item | undefined {
  const candidates = listEarlierBills(items, bill).filter(
    (earlier) => isPrepayment(findDebtId(items, earlier)) === isPrepayment(bill.itemId),
  );
  if (bill.document === undefined)
    return isInferred ? maxBy(candidates, ({ minor }) => minor) : findBillForGoods(items, candidates);
  const ownNumbers = isNewInvoice ? [bill.document] : listDocumentNumbers(bill);
  const isOfAnotherInvoice = ({ left, document }: Item) =>
    left > 0 && document !== undefined && !ownNumbers.includes(document);
  return candidates.findLast(
    (earlier) => sharesDocument(earlier, bill) && !billsOfDebt(items, earlier).some(isOfAnotherInvoice),
  );
}

/**
 * A supplier's invoice or credit note replaces a voided one with its number. A bulk purchase names the others that it may
 * replace. Elsewhere, and in postings of earlier releases, the amount decides. In a purchase or round, that may have been
 * wrong too, so the latest voided paper without a replacement is taken.
 */
function findVoidedInvoice(items: Items, bill: NewItem, isNewInvoice: boolean): Item | undefined {
  const voided = listEarlierBills(items, bill).filter(({ left }) => left === 0);
  const unreplaced = voided.filter((earlier) => billsOfDebt(items, earlier).every(({ left }) => left === 0));
  const namesReplaced = isNewInvoice && bill.action?.kind === 'bulkPurchase';
  const candidates = namesReplaced ? unreplaced.filter((earlier) => sharesDocument(earlier, bill)) : unreplaced;
  return (
    voided.findLast(({ document }) => document !== undefined && document === bill.document) ??
    candidates.findLast(({ minor }) => minor === bill.amount.minor) ??
    (isOfPurchase(bill) ? candidates.at(-1) : undefined)
  );
}

/**
 * Whether a new bill gets back the payments that corrections took from earlier ones. The bill of a recorded action does,
 * although it has a new term.
 */
export const regainsPayments = (bill: Pick<Item, 'kind' | 'minor' | 'action' | 'undoes' | 'continues'>): boolean =>
  bill.continues !== undefined ||
  (isOfRecord(bill) && bill.kind === 'OBLIGATION' && bill.minor > 0 && bill.undoes === undefined);
