// Finds what an obligation changes on earlier items: those that it reduces, and the reductions by disputes that it takes
// back or repeats.
import { sortBy, uniq, sumBy } from 'es-toolkit';
import { money, sumAmounts, type Money } from '@jointly/kernel';
import { getOrThrow } from '../../framework/get-or-throw';
import type { NewItem } from '../events';
import type { OpenAccount } from '../state/account';
import { firstBill } from '../state/continued-bills';
import { wholeBillId } from '../state/item-ids';
import { isOfAction, itemsOfAction, type Item, type Items } from '../state/items';
import {
  reductionsOfDecision,
  revisionsToTakeBack,
  creditsOfCreditNote,
  reductionsOfBill,
  reductionsToRepeat,
  reductionsToRenew,
  reductionsToRestore,
  type RepeatedReduction,
} from './dispute-reductions';
import type { Obligation } from './obligation';
import { buildReversal } from './postings';
import { isPrepayment } from './waiver';

/** Whether an item belongs to the same part of the same joint action, and is of the same kind of cost or income. */
const isForSameThing = (item: Item, { action, against }: Obligation): boolean =>
  isOfAction(item, action) && item.action?.part === action.part && item.against === against;

const isBillForSameThing = (item: Item, obligation: Obligation): boolean =>
  item.kind === 'OBLIGATION' && item.undoes === undefined && item.minor > 0 && isForSameThing(item, obligation);

export const billsForSameThing = (items: Items, obligation: Obligation): Item[] =>
  itemsOfAction(items, obligation.action).filter((item) => isBillForSameThing(item, obligation));

/** Whether the obligation is the corrected bill for an earlier one: its invoice has the same number, or corrects that one. */
const replacesBill = (obligation: Obligation, earlier: Item): boolean =>
  isForSameThing(earlier, obligation) &&
  [obligation.document, ...(obligation.formerDocuments ?? [])].includes(earlier.document);

/** The item, and those that are cancelled together with it. A decision on a dispute can have several reductions. */
const cancelledTogether = (items: Items, id: string): string[] => uniq([id, ...reductionsOfDecision(items, id)]);

/** A credit note lowers the bills, then an undisputed prepayment, and last a bill that replaces the credited one. */
const inOrderOfCredit = (items: Items, bills: readonly Item[], { replacedBy = [] }: Obligation): Item[] =>
  sortBy(bills, [
    ({ document = '' }) => Number(replacedBy.includes(document)),
    ({ itemId }) => Number(isPrepayment(itemId) && reductionsOfBill(items, itemId).length === 0),
  ]);

/** The earlier items that the obligation reduces: the named one first, then what the party owes for the same thing. */
export function itemsToReduce(items: Items, obligation: Obligation): string[] {
  const { undoes, corrects, revises, amount, document } = obligation;
  const named = undoes !== undefined && items.has(undoes) ? [undoes] : [];
  if (!corrects) return named.flatMap((id) => cancelledTogether(items, id));
  const isBill = (item: Item): boolean => isBillForSameThing(item, obligation);
  const revisions = revises ? revisionsToTakeBack(items, amount!.minor, isBill) : [];
  const credits = named.flatMap((id) => creditsOfCreditNote(items, id));
  const bills = billsForSameThing(items, obligation);
  const newestFirst = sortBy(bills, [(bill) => -firstBill(items, bill).nth, (bill) => -bill.nth]);
  const namedParts = newestFirst.filter(({ itemId }) => wholeBillId(itemId) === undoes);
  // A bill that is computed again loses its latest increase first, so that what is still owed keeps its due date.
  const increases = newestFirst.filter(
    (bill) => !document && !bill.document && bill.observed && !isPrepayment(bill.itemId),
  );
  const isCreditNote = document !== undefined && undoes === undefined;
  const others = isCreditNote ? inOrderOfCredit(items, bills, obligation) : bills;
  const toId = ({ itemId }: Item): string => itemId;
  return uniq([...revisions, ...[...increases, ...namedParts].map(toId), ...named, ...credits, ...others.map(toId)]);
}

/** The reductions by disputes that are taken back before a bill is lowered, so that nobody gets the same one twice. */
export function reductionsToTakeBack(items: Items, { corrects, amount, leaves }: Obligation, billId: string): string[] {
  const cancelsWholeBill = amount === undefined && leaves === undefined;
  return corrects || cancelsWholeBill ? reductionsOfBill(items, billId) : [];
}

/**
 * The amount to post if the obligation names none: what is left of the item that it cancels. Reductions that a dispute
 * gave are cancelled too. Otherwise a new decision on the dispute would undo them, and the party would owe them again.
 */
export function amountToCancel(account: OpenAccount, obligation: Obligation): Money | undefined {
  const { items, currency } = account;
  const { itemId, undoes: cancelledId, leaves: stillOwed } = obligation;
  if (cancelledId === undefined || !items.has(cancelledId)) return undefined;
  const reversals = cancelledTogether(items, cancelledId).map((id) => buildReversal(account, itemId, id));
  const reductions = reductionsToTakeBack(items, obligation, cancelledId).map((id) => getOrThrow(items, id));
  const minor = sumAmounts(reversals) - sumBy(reductions, ({ left }) => left);
  if (minor === 0) return undefined;
  const kept = stillOwed?.minor ?? 0;
  // Cancelling a debt never increases what the party owes.
  return money(minor < 0 ? Math.min(0, minor + kept) : minor - kept, currency);
}

/** What disputes took off earlier bills and also have to take off the new bill that the obligation posted. */
export function reductionsForNewBill(items: Items, obligation: Obligation, bill: NewItem): RepeatedReduction[] {
  if (!obligation.corrects || obligation.undoes !== undefined) return [];
  const billed = { itemId: bill.itemId, left: bill.amount.minor };
  return reductionsToRepeat(items, billed, (earlier) => replacesBill(obligation, earlier));
}

/** What disputes took off a bill and have to take off again, if the obligation undoes a credit or a wrong bill. */
export function reductionsInForceAgain(items: Items, obligation: Obligation, minor: number): RepeatedReduction[] {
  const { corrects, undoes, revises, replacedBy, action } = obligation;
  const isBill = (item: Item): boolean => isBillForSameThing(item, obligation);
  if (revises) return reductionsToRenew(items, isBill);
  if (!corrects || undoes === undefined) return [];
  if (!replacedBy) return reductionsToRestore(items, minor, undoes);
  // The corrected bill came before the wrong one was voided, so it gets the reductions only now.
  const voided = items.get(undoes);
  const correctedBill =
    voided &&
    itemsOfAction(items, action).find(
      (item) => isBill(item) && item.nth > voided.nth && item.left > 0 && replacedBy.includes(item.document!),
    );
  return correctedBill ? reductionsToRepeat(items, correctedBill, (earlier) => replacesBill(obligation, earlier)) : [];
}
