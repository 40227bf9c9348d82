// When a bill is taken back and issued again, the new bill "continues" the old one: both stand for the same debt.
// The new bill names the old one in `continues`, and the old bill lists the new ones in `continuedBy`.
// These functions follow such links, for example to apply a dispute about the old bill to the new bill.
import { getOrThrow } from '../../framework/get-or-throw';
import { findOriginalItemId } from './account';
import { billPartId, chargeOfOwnersPart } from './item-ids';
import type { Item, Items } from './items';

/** The ids of a bill's items. It has several if its parts have different due dates. */
export function partsOfBill(items: Items, billId: string): string[] {
  const ids = [billId];
  while (items.has(billPartId(billId, ids.length + 1))) ids.push(billPartId(billId, ids.length + 1));
  return ids;
}

/**
 * An owner who uses its own asset is charged for the use, and earns the owner's part of that charge. Given the id of
 * such an owner's part, this returns the ids of the charge's items. For any other id, the list is empty.
 */
export function ownCharges(items: Items, itemId: string): string[] {
  const chargeId = chargeOfOwnersPart(itemId);
  return chargeId !== undefined && items.has(chargeId) ? partsOfBill(items, chargeId) : [];
}

const findContinuedBill = (items: Items, { continues }: Item): Item | undefined =>
  continues && items.get(continues.billId);

/** Lists the bill and all bills that continue it, directly or not. */
export const withSuccessors = (items: Items, bill: Item): Item[] => [
  bill,
  ...(bill.continuedBy ?? []).flatMap((id) => withSuccessors(items, getOrThrow(items, id))),
];

/** The bill with which a debt began. */
export function firstBill(items: Items, item: Item): Item {
  const earlierBill = findContinuedBill(items, item);
  return earlierBill ? firstBill(items, earlierBill) : item;
}

/** Names the debt that an item bills or corrects, by the id of its first bill. */
export const findDebtId = (items: Items, { itemId }: Item): string =>
  firstBill(items, getOrThrow(items, findOriginalItemId(items, itemId))).itemId;

/** All items that ever stood for the same debt, beginning with the first. */
export const billsOfSameDebt = (items: Items, item: Item): Item[] => withSuccessors(items, firstBill(items, item));

/** Finds the bill whose open or ended dispute applies to this item: the item itself, or the nearest earlier bill. */
export function findDisputedBill(items: Items, item: Item): Item | undefined {
  if (item.disputed !== undefined || item.decidedBy?.length) return item;
  const earlierBill = findContinuedBill(items, item);
  return earlierBill && findDisputedBill(items, earlierBill);
}

/** The bills that continue a disputed one, and that have no dispute of their own. */
export const listReplacingBills = (items: Items, disputedId: string): Item[] =>
  withSuccessors(items, getOrThrow(items, disputedId)).filter(
    (bill) => bill.itemId !== disputedId && findDisputedBill(items, bill)?.itemId === disputedId,
  );

export const isExcused = (items: Items, item: Item): boolean => findDisputedBill(items, item)?.excused === true;

/** Whether a dispute about the item, or about a bill that it continues, is open. */
export const isOnHold = (items: Items, item: Item | undefined): boolean =>
  item !== undefined && findDisputedBill(items, item)?.disputed !== undefined;
