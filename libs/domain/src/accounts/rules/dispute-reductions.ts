// A decision on a dispute reduces a member's bill. If that bill is corrected later, the reduction is taken back with it,
// and has to be repeated on the bill that stands then.
import { sumBy } from 'es-toolkit';
import { getOrThrow } from '../../framework/get-or-throw';
import { numberedId, findDecisionId, cancellationId, followsFrom } from '../state/item-ids';
import { allItems, itemsOfDecisions, type Item, type Items } from '../state/items';

/** A reduction to post again: its new id, the bill that it reduces, and its largest amount in minor units. */
export interface RepeatedReduction {
  readonly itemId: string;
  readonly billId: string;
  readonly limit: number;
}

const repeat = (items: Items, decisionId: string, billId: string, limit: number): RepeatedReduction[] =>
  limit > 0 ? [{ itemId: numberedId(decisionId, items.size), billId, limit }] : [];

const isReduction = ({ itemId, minor }: Item): boolean => minor < 0 && findDecisionId(itemId) !== undefined;

const allReductions = (items: Items): Item[] => itemsOfDecisions(items).filter(isReduction);

/** Whether a later decision replaced this one. If its reduction was in force then, an item cancelled it. */
const isReplacedDecision = (items: Items, decision: string): boolean =>
  items.get(decision)?.replaced === true || items.has(cancellationId(decision));

/** Whether the item is the reduction of a decision that was not replaced, so that a later bill could repeat it. */
export const canBeRepeated = (items: Items, id: string): boolean =>
  findDecisionId(id) === id && items.has(id) && !isReplacedDecision(items, id);

/** The reductions of a bill that are in force. */
export const reductionsOfBill = (items: Items, bill: string): string[] =>
  allReductions(items).flatMap(({ itemId, undoes, left }) => (undoes === bill && left > 0 ? itemId : []));

/**
 * The reductions to repeat on a new bill, because the bills that they were for were taken back, and the new one replaces
 * them. The member then pays the decided amount, plus what the new bill is higher than the disputed one.
 */
export const reductionsToRepeat = (
  items: Items,
  newBill: Pick<Item, 'itemId' | 'left'>,
  isReplaced: (bill: Item) => boolean,
): RepeatedReduction[] =>
  allReductions(items).flatMap(({ itemId: decisionId, undoes: disputedId = '', minor, left }) => {
    const disputedBill = items.get(disputedId);
    // A bill can also be zero because of the reduction, which is then still in force.
    const wasTakenBack = left === 0 && disputedBill?.left === 0;
    if (!canBeRepeated(items, decisionId) || !wasTakenBack || !isReplaced(disputedBill)) return [];
    const isRepeatedAlready = itemsOfDecisions(items).some(
      (item) => followsFrom(item.itemId, decisionId) && item.left > 0,
    );
    if (isRepeatedAlready) return [];
    const decidedAmount = disputedBill.minor + minor;
    return repeat(items, decisionId, newBill.itemId, Math.min(-minor, newBill.left - decidedAmount));
  });

/** The reductions of a decision that are in force: its own, and those that were repeated. Empty for any other id. */
export const reductionsOfDecision = (items: Items, decision: string): string[] =>
  allReductions(items).flatMap(({ itemId, left }) => (findDecisionId(itemId) === decision && left > 0 ? itemId : []));

/** The items that a credit note posted if its first one, `note`, took back a reduction. Otherwise none. */
const itemsOfCreditNote = (items: Items, note: string): Item[] =>
  findDecisionId(items.get(note)?.undoes ?? '') === undefined
    ? []
    : allItems(items).filter(({ itemId }) => itemId === note || followsFrom(itemId, note));

/** The items by which such a credit note lowered bills. */
export const creditsOfCreditNote = (items: Items, note: string): string[] =>
  itemsOfCreditNote(items, note).flatMap(({ itemId, minor }) => (minor < 0 ? itemId : []));

/**
 * A credit note takes back reductions before it lowers a bill. If the note itself was wrong, they are repeated on that
 * bill. If a later decision has set what is owed meanwhile, the member owes no more than that.
 */
export function reductionsToRestore(items: Items, amount: number, noteId: string): RepeatedReduction[] {
  const reductionId = items.get(noteId)?.undoes ?? '';
  const decisionId = findDecisionId(reductionId);
  const billId = items.get(reductionId)?.undoes;
  if (decisionId === undefined || billId === undefined) return [];
  if (canBeRepeated(items, decisionId)) {
    const takenBack = sumBy(itemsOfCreditNote(items, noteId), ({ minor, left }) => (minor > 0 ? left : 0));
    return repeat(items, decisionId, billId, Math.min(takenBack, amount));
  }
  const laterDecision = itemsOfDecisions(items).findLast(
    ({ itemId, undoes }) => undoes === billId && canBeRepeated(items, itemId),
  );
  return laterDecision ? repeat(items, laterDecision.itemId, billId, amount) : [];
}

/** The id of the bill that took the place of this one, or its own. A later decision changes that bill. */
export function findCurrentBill(items: Items, id: string): string {
  const repeated = itemsOfDecisions(items).findLast((item) => {
    const decision = findDecisionId(item.itemId);
    const isRepeated = decision !== undefined && decision !== item.itemId && item.minor < 0;
    return isRepeated && item.undoes !== id && items.get(decision)?.undoes === id;
  });
  return repeated ? findCurrentBill(items, repeated.undoes!) : id;
}

/** Whether a bill was taken back, and no corrected bill has the reduction that a dispute gave on it. */
export function isBillTakenBack(items: Items, id: string): boolean {
  const bill = findCurrentBill(items, id);
  return items.get(bill)?.left === 0 && reductionsOfBill(items, bill).length === 0;
}

/** The reduction of the decision in force on one of these bills, and the credits and raises that were posted after it. */
function changesSinceDecision(items: Items, isBill: (item: Item) => boolean) {
  const decision = allReductions(items).find(
    (item) => canBeRepeated(items, item.itemId) && isBill(getOrThrow(items, item.undoes!)),
  );
  const later = decision ? allItems(items).filter(({ nth, left }) => nth > decision.nth && left > 0) : [];
  const credits = later.filter((item) => item.undoes === decision?.undoes && item.minor < 0 && !isReduction(item));
  return { decision, credits, raises: later.filter((item) => item.undoes === undefined && isBill(item)) };
}

/** What a revision of a disputed bill takes back first: the revisions in the other direction since the decision. */
export function revisionsToTakeBack(items: Items, amount: number, isBill: (item: Item) => boolean): string[] {
  const { credits, raises } = changesSinceDecision(items, isBill);
  return (amount > 0 ? credits : raises).map(({ itemId }) => itemId);
}

/** Credits use up a reduction. If they are taken back, so much of the reduction is in force again. */
export function reductionsToRenew(items: Items, isBill: (item: Item) => boolean): RepeatedReduction[] {
  const { decision, credits } = changesSinceDecision(items, isBill);
  if (!decision) return [];
  const inForce = reductionsOfDecision(items, decision.itemId).map((id) => getOrThrow(items, id));
  const usedUp = sumBy([...credits, ...inForce], ({ left }) => left);
  return repeat(items, decision.itemId, decision.undoes!, -decision.minor - usedUp);
}
