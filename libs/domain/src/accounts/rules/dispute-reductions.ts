// Finds the reductions that decisions on disputes have posted. A reduction is an item that reverses a part of a bill.
// A decision is known by the id of its first reduction. If the bill is issued again, the reduction is repeated on the
// new bill. `decided-amounts.ts` says how large reductions have to be.
//
// A reduction names its bill in `undoes`. An item's `left` is the part that was not reversed, so a reduction is "in
// force" while `left` is above zero. An item's `nth` is its place in the order of posting.
import { billsOfDebt } from '../state/debts';
import { isTakenBack } from '../state/increases';
import { findDecisionId, cancellationId, isPostedByDecision } from '../state/item-ids';
import { itemsOfAction, itemsOfDecisions, type Item, type Items } from '../state/items';

const reductionsInForce = (items: Items): Item[] =>
  itemsOfDecisions(items).filter(({ minor, left }) => minor < 0 && left > 0);

/**
 * Whether a later decision replaced this one. If the reduction was in force at that time, an item cancelled it.
 * Otherwise the reduction was only marked as `replaced`.
 */
const isReplacedDecision = (items: Items, decisionId: string): boolean =>
  items.get(decisionId)?.replaced === true || items.has(cancellationId(decisionId));

/** Whether the item is the first reduction of a decision that was not replaced. */
export const isStandingDecision = (items: Items, itemId: string): boolean =>
  findDecisionId(itemId) === itemId && items.has(itemId) && !isReplacedDecision(items, itemId);

/** The reductions of a bill that are in force. */
export const reductionsOfBill = (items: Items, billId: string): Item[] =>
  reductionsInForce(items).filter(({ undoes }) => undoes === billId);

/** The reductions of a decision that are in force: its own, and those that were repeated. Empty for any other id. */
export const reductionsOfDecision = (items: Items, decisionId: string): Item[] =>
  reductionsInForce(items).filter(({ itemId }) => findDecisionId(itemId) === decisionId);

/** Whether corrections took back all bills of an item's debt. A debt that mediators lowered to zero still stands. */
export const isDebtTakenBack = (items: Items, item: Item): boolean =>
  billsOfDebt(items, item).every((bill) => isTakenBack(items, bill));

/**
 * A correction can take the place of a reduction: `swapReduction` reverses the reduction and posts the correction right
 * after it. For such a correction, this returns the id of the decision that gave the reduction.
 */
export function findSwappedDecision(items: Items, { action, nth }: Item): string | undefined {
  const previousItem = action && itemsOfAction(items, action).find((item) => item.nth === nth - 1);
  if (previousItem?.undoes === undefined || isPostedByDecision(previousItem.itemId)) return undefined;
  return findDecisionId(previousItem.undoes);
}
