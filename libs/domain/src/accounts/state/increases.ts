// Says which bills a write-off or a dispute covers. A debt is a first bill with the later bills that replace or raise
// it. A bill that raises it is an "increase". If a bill of 100 is raised by 20, the id of the increase names only these
// 20. The id of the first bill, or of a bill that took its place, names all 120.
//
// An item's `left` is the part that was not reversed, and `nth` its place in the order of posting.
import { sumBy } from 'es-toolkit';
import { sumMinor, type Money } from '@jointly/kernel';
import { billsOfDebt, findDebtId } from './debts';
import { deferralId, isChangeByDispute } from './item-ids';
import { itemsOfAction, itemsOfDecisions, type Item, type Items } from './items';

/** The bill that first asked for this amount, before it was issued again or deferred. */
function findOrigin(items: Items, bill: Item): Item {
  // A deferred part does not name its bill. The item under its `deferralId` does, since it took the amount off that
  // bill.
  const earlierId = bill.continues?.billId ?? items.get(deferralId(bill.itemId))?.undoes;
  const earlierBill = earlierId === undefined ? undefined : items.get(earlierId);
  return earlierBill ? findOrigin(items, earlierBill) : bill;
}

/** An increase with the bills that issued it again or deferred it. */
export function billsOfIncrease(items: Items, increase: Item): Item[] {
  const { itemId: originId } = findOrigin(items, increase);
  return billsOfDebt(items, increase).filter((bill) => findOrigin(items, bill).itemId === originId);
}

/** The bills that raised the debt further after this increase. */
export const billsAfterIncrease = (items: Items, increase: Item): Item[] =>
  billsOfDebt(items, increase).filter((bill) => findOrigin(items, bill).nth > findOrigin(items, increase).nth);

/**
 * The bills that came after a correction had lowered this increase. Some bills, such as those of a record, don't name the
 * bill that they issue again, so only their order shows that they restore it.
 */
export function billsRestoringIncrease(items: Items, increase: Item): Item[] {
  if (!increase.action || increase.continuedBy) return [];
  const isLowering = (item: Item) => item.undoes === increase.itemId && item.left > 0 && !isChangeByDispute(item);
  const lowering = itemsOfAction(items, increase.action).find(isLowering);
  return lowering ? billsAfterIncrease(items, increase).filter(({ nth }) => nth > lowering.nth) : [];
}

/** By how much the debt is now above the amount that it had before this increase. */
export function sumAboveBase(items: Items, increase: Item): number {
  if (!increase.action) return increase.left;
  const isSince = (item: Item) => item.nth >= increase.nth && findDebtId(items, item) === findDebtId(items, increase);
  return Math.max(0, Math.sign(increase.minor) * sumMinor(itemsOfAction(items, increase.action).filter(isSince)));
}

/** Whether corrections took back all of a bill. A bill that mediators lowered to zero still stands. */
export const isTakenBack = (items: Items, bill: Item): boolean =>
  bill.left === 0 &&
  !itemsOfDecisions(items).some(({ undoes, minor, left }) => undoes === bill.itemId && minor < 0 && left > 0);

/** Whether the item adds to an earlier bill that still stands. */
export function namesIncrease(items: Items, item: Item): boolean {
  if (item.undoes !== undefined || findDebtId(items, item) === item.itemId) return false;
  const { nth } = findOrigin(items, item);
  const earlierBills = billsOfDebt(items, item).filter((bill) => findOrigin(items, bill).nth < nth);
  return earlierBills.some((bill) => !isTakenBack(items, bill));
}

/** The amount that a write-off or a dispute states, and the wrong write-off that it replaces. */
interface Naming {
  readonly amount?: Money | undefined;
  readonly replaces?: string;
}

/**
 * Whether a write-off or a dispute that names an increase means the whole debt, as in release 0.6. An amount above the
 * increase keeps that meaning, and so does the correction of such a write-off. This is asked when it is entered.
 */
export function reachesBeyondIncrease(items: Items, item: Item, { amount, replaces }: Naming): boolean {
  if (!namesIncrease(items, item)) return false;
  const replaced = replaces === undefined ? undefined : items.get(replaces);
  if (replaced?.coversDebt && replaced.meantFor === item.itemId) return true;
  return Math.abs(amount?.minor ?? 0) > sumBy(billsOfIncrease(items, item), ({ left }) => left);
}

/** The bills that a write-off or a new dispute covers if it names this item. */
export const billsNamedBy = (items: Items, item: Item, coversDebt = false): Item[] =>
  !coversDebt && namesIncrease(items, item) ? billsOfIncrease(items, item) : billsOfDebt(items, item);
