// Says which bills a dispute puts on hold. A debt is a first bill with the later bills that replace or raise it. A
// dispute is stored on the bill that it names, and covers the whole debt unless that bill has `isIncreaseOnly`.
//
// Example: a bill of 100 is raised by 20. A dispute about the first bill holds 120, and one about the increase 20.
import type { Instant } from '@jointly/kernel';
import { billsOfDebt } from './debts';
import { billsOfIncrease, namesIncrease } from './increases';
import type { Item, Items } from './items';

/** The bills that the dispute noted on this bill applies to. */
export const billsOfDispute = (items: Items, bill: Item): Item[] =>
  bill.isIncreaseOnly ? billsOfIncrease(items, bill) : billsOfDebt(items, bill);

/** Sets `isIncreaseOnly` where it applies. Releases up to 0.6 did not store it. */
export const withDisputeScope = (items: Items, bill: Item): Item =>
  !bill.coversDebt && namesIncrease(items, bill) ? { ...bill, isIncreaseOnly: true } : bill;

/** The bills whose disputes, if they have any, apply to this item. */
export const billsCovering = (items: Items, item: Item): Item[] =>
  billsOfDebt(items, item).filter(
    (bill) => !bill.isIncreaseOnly || billsOfIncrease(items, bill).some(({ itemId }) => itemId === item.itemId),
  );

/** The id of the open dispute that holds an item. */
export const findOpenDispute = (items: Items, item: Item): string | undefined =>
  billsCovering(items, item).find(({ disputed }) => disputed !== undefined)?.disputed;

export const isOnHold = (items: Items, item: Item): boolean => findOpenDispute(items, item) !== undefined;

/** Finds the period of the dispute that held an item at this time. */
export const findHold = (items: Items, item: Item, at: Instant) =>
  billsCovering(items, item)
    .flatMap(({ holds = [] }) => holds)
    .find(({ from, until }) => from <= at && (!until || at < until));

/** Whether the outcome of a dispute about this item excused the member. */
export const isExcused = (items: Items, item: Item): boolean =>
  billsCovering(items, item).some(({ excused }) => excused);
