// Calculates how much a decision on a dispute takes off a bill that is corrected afterwards. The member pays the
// decided amount, plus whatever the corrected bill is above the disputed one.
//
// Example: mediators lower a bill of 1,000 to 800, so their reduction is 200. If the bill is then corrected to 900, the
// reduction shrinks to 100 and the member still pays 800. If it is corrected to 1,100, the member pays 900.
//
// A reduction is an item below zero that `undoes` a part of its bill. An item's `left` is the part that was not
// reversed, and `nth` is its place in the order of posting.
// An "obligation" is what a joint action asks the account to post, such as a corrected bill or a credit note.
import { sumBy } from 'es-toolkit';
import { sumMinor } from '@jointly/kernel';
import { getOrThrow } from '../../framework/get-or-throw';
import { findOriginalItemId } from '../state/account';
import { findChainId } from '../state/continued-bills';
import { findDebtId } from '../state/debts';
import { findDecisionId, isChangeByDispute, isPrepayment, redatingId } from '../state/item-ids';
import { itemsOfDecisions, type Item, type Items } from '../state/items';
import { isDebtTakenBack, isStandingDecision, reductionsOfDecision } from './dispute-reductions';
import type { Obligation } from './obligation';
import { billsForSameThing, sharesDocument, isForSameThing, itemsForSameThing } from '../state/same-thing';

/** The first reduction of a decision, which names the disputed bill. */
export type Decision = Item & { readonly undoes: string };

/** Lists the decisions on bills that the obligation may correct, without those that a later decision replaced. */
export function listDecisions(items: Items, obligation: Obligation): Decision[] {
  if (!obligation.corrects) return [];
  return itemsOfDecisions(items)
    .filter((item): item is Decision => item.minor <= 0 && item.undoes !== undefined)
    .filter((item) => isForSameThing(item, obligation) && isStandingDecision(items, item.itemId));
}

/** Lists the bills to which a decision applies: those of the disputed debt, and of an invoice that took its place. */
export function listDecidedBills(items: Items, obligation: Obligation, decision: Decision): Item[] {
  const relatedItems = itemsForSameThing(items, obligation);
  const reductions = relatedItems.filter(({ itemId }) => findDecisionId(itemId) === decision.itemId);
  const debtIds = new Set(reductions.map((reduction) => findDebtId(items, reduction)));
  // The right invoice can be approved before the wrong one is taken back.
  const isCorrected = relatedItems.some(
    (item) => debtIds.has(findDebtId(items, item)) && sharesDocument(item, obligation),
  );
  const replacingDocuments = isCorrected && isDebtTakenBack(items, decision) ? (obligation.replacedBy ?? []) : [];
  const isReplacing = ({ document = '', nth }: Item): boolean =>
    replacingDocuments.includes(document) && nth > getOrThrow(items, decision.undoes).nth;
  return billsForSameThing(items, obligation).filter(
    (bill) => debtIds.has(findDebtId(items, bill)) || isReplacing(bill),
  );
}

/**
 * What a decision still has to take off its bills, in minor units. Below zero if it takes off too much.
 * @param unpostedAmount a change of these bills that is not on the account yet
 */
export function calculateMissingReduction(
  items: Items,
  obligation: Obligation,
  decision: Decision,
  unpostedAmount = 0,
): number {
  const changes = changesSinceDecision(items, obligation, decision);
  // The reduction grows beyond the decided one only if a credit note from before the dispute was a mistake.
  const voidedCredits = sumBy(changes, (change) => (voidsEarlierCredit(items, change, decision) ? change.left : 0));
  const { reduction, undisputed } = decision.decision ?? describeOlderDecision(items, obligation, decision);
  const loweredDuringDispute = Math.max(0, -undisputed);
  const mostGrowth = Math.max(0, voidedCredits - loweredDuringDispute);
  const growth = Math.min(undisputed + sumMinor(changes) + unpostedAmount, mostGrowth);
  const requiredReduction = Math.max(0, reduction + growth);
  const postedReduction = sumBy(reductionsOfDecision(items, decision.itemId), ({ left }) => left);
  return requiredReduction - postedReduction;
}

/** In earlier releases, a decision was about one bill and those that continued it. The debt's others were undisputed. */
function describeOlderDecision(items: Items, obligation: Obligation, decision: Decision) {
  const otherItems = itemsForSameThing(items, obligation).filter(
    (item) => wasInDebt(items, item, decision) && findChainId(items, item) !== findChainId(items, decision),
  );
  return { reduction: -decision.minor, undisputed: sumMinor(otherItems) };
}

/** Whether an item belonged to the debt at the decision. A bill that got the old due date later joined only then. */
function wasInDebt(items: Items, item: Item, decision: Decision): boolean {
  const redatingPosition = items.get(redatingId(findOriginalItemId(items, item.itemId)))?.nth ?? 0;
  return Math.max(item.nth, redatingPosition) < decision.nth && findDebtId(items, item) === findDebtId(items, decision);
}

/**
 * The items that changed the decided bills since the decision. The reduction of an earlier dispute counts as a part of
 * the bill, so that a correction is not taken off two reductions.
 */
function changesSinceDecision(items: Items, obligation: Obligation, decision: Decision): Item[] {
  const billIds = listBillsThatCount(items, obligation, decision).map(({ itemId }) => itemId);
  const isOfEarlierDecision = ({ itemId, undoes = '' }: Item): boolean => {
    const itsDecision = items.get(findDecisionId(itemId) ?? findDecisionId(undoes) ?? '');
    return itsDecision !== undefined && itsDecision.nth < decision.nth;
  };
  return itemsForSameThing(items, obligation)
    .filter((item) => billIds.includes(findOriginalItemId(items, item.itemId)) && !wasInDebt(items, item, decision))
    .filter((item) => !isChangeByDispute(item) || isOfEarlierDecision(item));
}

/**
 * A prepayment is a part of all that the member is billed, whichever invoice it was set off against. So its reduction
 * shrinks only if all bills together fall below it.
 */
function listBillsThatCount(items: Items, obligation: Obligation, decision: Decision): Item[] {
  const isOnPrepayment = isPrepayment(findDebtId(items, decision));
  return isOnPrepayment ? billsForSameThing(items, obligation) : listDecidedBills(items, obligation, decision);
}

/** Whether the item was posted after the decision, and reverses a credit from before the decision. */
function voidsEarlierCredit(items: Items, { minor, undoes: creditId, nth }: Item, decision: Decision): boolean {
  const reversesCredit = minor > 0 && creditId !== undefined && !findDecisionId(creditId);
  const isPostedAfterDecision = nth > decision.nth;
  if (!reversesCredit || !isPostedAfterDecision) return false;
  return getOrThrow(items, creditId).nth < decision.nth;
}

/** The decisions whose reduction depends on this bill. */
export const decisionsOnBill = (items: Items, obligation: Obligation, billId: string): Decision[] =>
  listDecisions(items, obligation).filter((decision) =>
    listDecidedBills(items, obligation, decision).some(({ itemId }) => itemId === billId),
  );
