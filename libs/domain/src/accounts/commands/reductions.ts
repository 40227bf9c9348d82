// What disputes took off members' bills, also after the supplier's invoice behind a bill was corrected.
import { getOrThrow } from '../../framework/get-or-throw';
import { allItems, itemsOfDecisions, type Item, type Items } from '../state/items';

/** The most earlier documents that one document corrects. */
export const mostFormerDocuments = 10;

/** A reduction has the id of its decision. If it is repeated on a later bill, `_` and a number follow. */
const decisionIn = (id: string): string | undefined => /^outcome_[^_]+/.exec(id)?.[0];

const isReduction = ({ itemId, minor }: Item): boolean => minor < 0 && decisionIn(itemId) !== undefined;

const reductionsIn = (items: Items): Item[] => itemsOfDecisions(items).filter(isReduction);

/** Whether a later decision replaced this one. If its reduction was in force then, an item cancelled it. */
const isReplacedDecision = (items: Items, decision: string): boolean =>
  items.get(decision)?.replaced === true || items.has(`${decision}_back`);

/** Whether the item is the reduction of a decision that was not replaced, so that a later bill could repeat it. */
export const canBeRepeated = (items: Items, id: string): boolean =>
  decisionIn(id) === id && items.has(id) && !isReplacedDecision(items, id);

/** The reductions of a bill that are in force. */
export const reductionsOf = (items: Items, bill: string): string[] =>
  reductionsIn(items).flatMap(({ itemId, undoes, left }) => (undoes === bill && left > 0 ? itemId : []));

/**
 * The reductions to repeat on a new bill of this amount, because the bills that they were for were taken back, and the
 * new one replaces them. The member then pays the decided amount, plus what the new bill is higher than the disputed
 * one.
 */
export const reductionsToRepeat = (items: Items, amount: number, isReplaced: (bill: Item) => boolean) =>
  reductionsIn(items).flatMap(({ itemId: decision, undoes = '', minor, left }) => {
    const bill = items.get(undoes);
    // A bill can also be zero because of the reduction, which is then still in force.
    const isTakenBack = left === 0 && bill?.left === 0;
    if (!canBeRepeated(items, decision) || !isTakenBack || !isReplaced(bill)) return [];
    // The reduction is on another bill already.
    if (itemsOfDecisions(items).some(({ itemId, left }) => itemId.startsWith(`${decision}_`) && left > 0)) return [];
    const most = Math.min(-minor, amount - (bill.minor + minor));
    return most > 0 ? [{ itemId: `${decision}_${items.size}`, most }] : [];
  });

/** The reductions of a decision that are in force: its own, and those that were repeated. Empty for any other id. */
export const reductionsBy = (items: Items, decision: string): string[] =>
  reductionsIn(items).flatMap(({ itemId, left }) => (decisionIn(itemId) === decision && left > 0 ? itemId : []));

/** The items that a credit note posted if its first one, `note`, took back a reduction. Otherwise none. */
const itemsOfNote = (items: Items, note: string): Item[] =>
  decisionIn(items.get(note)?.undoes ?? '') === undefined
    ? []
    : allItems(items).filter(({ itemId }) => itemId === note || itemId.startsWith(`${note}_`));

/** The items by which such a credit note lowered bills. */
export const creditsOfNote = (items: Items, note: string): string[] =>
  itemsOfNote(items, note).flatMap(({ itemId, minor }) => (minor < 0 ? itemId : []));

/**
 * A credit note takes back reductions before it lowers a bill. If the note itself was wrong, they are repeated on that
 * bill. If a later decision has set what is owed meanwhile, the member owes no more than that.
 */
export function reductionsToRestore(items: Items, amount: number, note: string) {
  const { undoes: reduction = '' } = items.get(note) ?? {};
  const [decision, bill] = [decisionIn(reduction), items.get(reduction)?.undoes];
  if (decision === undefined || bill === undefined) return [];
  const takenBack = itemsOfNote(items, note).reduce((sum, { minor, left }) => sum + (minor > 0 ? left : 0), 0);
  const later = itemsOfDecisions(items).findLast(
    ({ itemId, undoes }) => undoes === bill && canBeRepeated(items, itemId),
  )?.itemId;
  const [repeated, most] = canBeRepeated(items, decision) ? [decision, Math.min(takenBack, amount)] : [later, amount];
  return repeated !== undefined && most > 0 ? [{ itemId: `${repeated}_${items.size}`, bill, most }] : [];
}

/** The bill that took the place of this one, so that a later decision changes what is owed now. */
export function replacementOf(items: Items, id: string): string {
  const repeated = itemsOfDecisions(items).findLast((item) => {
    const decision = decisionIn(item.itemId);
    const isRepeated = decision !== undefined && decision !== item.itemId && item.minor < 0;
    return isRepeated && item.undoes !== id && items.get(decision)?.undoes === id;
  });
  return repeated ? replacementOf(items, repeated.undoes!) : id;
}

/** Whether a bill was taken back, and no corrected bill has the reduction that a dispute gave on it. */
export function isTakenBack(items: Items, id: string): boolean {
  const bill = replacementOf(items, id);
  return items.get(bill)?.left === 0 && reductionsOf(items, bill).length === 0;
}

/** The reduction of the decision in force on one of these bills, and the items that were posted after it. */
function sinceDecision(items: Items, isBill: (item: Item) => boolean) {
  const decision = reductionsIn(items).find(
    (item) => canBeRepeated(items, item.itemId) && isBill(getOrThrow(items, item.undoes!)),
  );
  const later = decision ? allItems(items).filter(({ nth, left }) => nth > decision.nth && left > 0) : [];
  const credits = later.filter((item) => item.undoes === decision?.undoes && item.minor < 0 && !isReduction(item));
  return { decision, credits, raises: later.filter((item) => item.undoes === undefined && isBill(item)) };
}

/** What a revision of a disputed bill takes back first: the revisions in the other direction since the decision. */
export function revisionsToTakeBack(items: Items, amount: number, isBill: (item: Item) => boolean): string[] {
  const { credits, raises } = sinceDecision(items, isBill);
  return (amount > 0 ? credits : raises).map(({ itemId }) => itemId);
}

/** Credits use up a reduction. If they are taken back, so much of the reduction is in force again. */
export function reductionsToRenew(items: Items, isBill: (item: Item) => boolean) {
  const { decision, credits } = sinceDecision(items, isBill);
  if (!decision) return [];
  const inForce = reductionsBy(items, decision.itemId).map((id) => getOrThrow(items, id));
  const most = [...credits, ...inForce].reduce((rest, { left }) => rest - left, -decision.minor);
  return most > 0 ? [{ itemId: `${decision.itemId}_${items.size}`, bill: decision.undoes!, most }] : [];
}
