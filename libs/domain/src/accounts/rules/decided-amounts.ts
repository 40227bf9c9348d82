// Calculates how much a decision on a dispute takes off a bill that is corrected afterwards. The member pays the
// decided amount, plus whatever the corrected bill is above the disputed one.
//
// Example: mediators lower a bill of 1,000 to 800, so their reduction is 200. If the bill is then corrected to 900, the
// reduction shrinks to 100 and the member still pays 800. If it is corrected to 1,100, the member pays 900.
//
// A reduction is an item below zero that `undoes` a part of its bill. An item's `left` is the part that was not
// reversed, and `nth` is its place in the order of posting. A "debt" is a first bill with all bills that were issued
// again in its place and kept its due date. A bill that is "due anew" has a new due date, and starts a debt of its own.
// An "obligation" is what a joint action asks the account to post, such as a corrected bill or a credit note.
import { sumBy } from 'es-toolkit';
import { ifSet, sumMinor } from '@jointly/kernel';
import { getOrThrow } from '../../framework/get-or-throw';
import { findOriginalItemId, type OpenAccount } from '../state/account';
import { findDebtId } from '../state/continued-bills';
import { findDecisionId, isChangeByDispute, redatingId } from '../state/item-ids';
import { itemsOfDecisions, type Item, type Items } from '../state/items';
import {
  findBillToDecide,
  isBillTakenBack,
  isStandingDecision,
  reductionsOfBill,
  reductionsOfDecision,
} from './dispute-reductions';
import type { Obligation } from './obligation';
import { billsForSameThing, listDocumentNumbers, isForSameThing, itemsForSameThing } from './same-thing';

/** The first reduction of a decision, which names the disputed bill. */
export type Decision = Item & { readonly undoes: string };

/** Lists the decisions on bills that the obligation may correct, without those that a later decision replaced. */
export function listDecisions(items: Items, obligation: Obligation): Decision[] {
  if (!obligation.corrects) return [];
  return itemsOfDecisions(items)
    .filter((item): item is Decision => item.minor < 0 && item.undoes !== undefined)
    .filter((item) => isForSameThing(item, obligation) && isStandingDecision(items, item.itemId));
}

/**
 * Lists the bills to which a decision applies: the disputed bill, and those that charge again what was taken off it.
 * An invoice for something else, such as freight, is not among them.
 */
export function listDecidedBills(items: Items, obligation: Obligation, decision: Decision): Item[] {
  const relatedItems = itemsForSameThing(items, obligation);
  const reductions = relatedItems.filter(({ itemId }) => findDecisionId(itemId) === decision.itemId);
  const debtIds = new Set(reductions.map((reduction) => findDebtId(items, reduction)));
  const laterItems = relatedItems.filter((item) => item.nth > decision.nth && !isChangeByDispute(item));
  // The numbers of the documents that have lowered a decided bill since the decision.
  const loweringDocuments = new Set<string | undefined>();
  for (const item of laterItems) {
    const lowersDecidedBill = item.minor < 0 && debtIds.has(findDebtId(items, item));
    if (lowersDecidedBill) for (const document of listDocumentNumbers(item)) loweringDocuments.add(document);
    // A bill that keeps the due date belongs to the same debt anyway. One that is due anew is known by its document.
    const isDueAnew = item.minor > 0 && item.undoes === undefined && !item.continues;
    if (isDueAnew && listDocumentNumbers(item).some((document) => loweringDocuments.has(document)))
      debtIds.add(item.itemId);
  }
  // The right invoice can be approved before the wrong one is taken back.
  const isReplaced = loweringDocuments.has(obligation.document) && isBillTakenBack(items, decision.undoes);
  const replacingDocuments = isReplaced ? (obligation.replacedBy ?? []) : [];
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
  // The reduction grows beyond the decided one only if a credit note from before the decision was a mistake.
  const mostGrowth = sumBy(changes, (change) => (voidsEarlierCredit(items, change, decision) ? change.left : 0));
  const growth = Math.min(sumMinor(changes) + unpostedAmount, mostGrowth);
  const decidedReduction = -decision.minor;
  const requiredReduction = Math.max(0, decidedReduction + growth);
  const postedReduction = sumBy(reductionsOfDecision(items, decision.itemId), ({ left }) => left);
  return requiredReduction - postedReduction;
}

/** The items that make the decided bills differ from the disputed one. A bill that took its place counts as a whole. */
function changesSinceDecision(items: Items, obligation: Obligation, decision: Decision): Item[] {
  const bills = listDecidedBills(items, obligation, decision);
  const isPartOfDisputedDebt = (bill: Item): boolean => {
    if (findDebtId(items, bill) !== findDebtId(items, decision)) return false;
    // A bill that was given the old due date after the decision joined the debt only then.
    const redatingPosition = items.get(redatingId(bill.itemId))?.nth ?? 0;
    return redatingPosition < decision.nth;
  };
  return itemsForSameThing(items, obligation).filter((item) => {
    const bill = bills.find(({ itemId }) => itemId === findOriginalItemId(items, item.itemId));
    if (bill === undefined || isChangeByDispute(item)) return false;
    const isPostedAfterDecision = item.nth > decision.nth;
    return isPostedAfterDecision || !isPartOfDisputedDebt(bill);
  });
}

/** Whether the item was posted after the decision, and reverses a credit from before the decision. */
function voidsEarlierCredit(items: Items, { minor, undoes: creditId, nth }: Item, decision: Decision): boolean {
  const reversesCredit = minor > 0 && creditId !== undefined;
  const isPostedAfterDecision = nth > decision.nth;
  if (!reversesCredit || !isPostedAfterDecision) return false;
  return getOrThrow(items, creditId).nth < decision.nth;
}

/** The decisions whose reduction depends on this bill. */
export const decisionsOnBill = (items: Items, obligation: Obligation, billId: string): Decision[] =>
  listDecisions(items, obligation).filter((decision) =>
    listDecidedBills(items, obligation, decision).some(({ itemId }) => itemId === billId),
  );

interface Disputed {
  readonly lineId: string;
  readonly minor: number;
  /** The decision that stands so far, if there is one. */
  readonly decisionId: string | undefined;
}

/**
 * Whether mediators can decide on the amount of a disputed bill. A decision changes one item. So a bill that was issued
 * again must be one item with the disputed amount. After an earlier decision it can also be lower.
 */
export function canDecideAmount(account: OpenAccount, disputed: Disputed): boolean {
  const { lineId: disputedBillId, minor: disputedAmount, decisionId } = disputed;
  const { items, whose } = account;
  const billId = findBillToDecide(items, disputedBillId);
  if (billId === undefined) return false;
  const wasIssuedAgain = billId !== disputedBillId;
  if (!wasIssuedAgain) return true;

  const amountBeforeReductions = ({ itemId, left }: Item): number =>
    left + sumBy(reductionsOfBill(items, itemId), (item) => item.left);
  const { action, against, ...bill } = getOrThrow(items, billId);
  const currentAmount = amountBeforeReductions(bill);
  if (currentAmount === disputedAmount) return true;
  if (currentAmount > disputedAmount || !action) return false;

  // The bill is lower. It can be decided only if it is all that the earlier decision applies to. That decision is
  // looked up as for a correction of this bill.
  const obligation = { party: whose.party, itemId: billId, action, ...ifSet({ against }), corrects: true as const };
  const decision = listDecisions(items, obligation).find(({ itemId }) => itemId === decisionId);
  if (!decision) return false;
  const decidedBills = listDecidedBills(items, obligation, decision);
  return sumBy(decidedBills, amountBeforeReductions) === currentAmount;
}
