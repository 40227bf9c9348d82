// When a bill is taken back and issued again, the new bill "continues" the old one, and keeps its due date. Such bills
// form a "chain" within their debt. The new bill names the old one in `continues`, and the old bill lists the new ones
// in `continuedBy`.
import { mapValues } from 'es-toolkit';
import type { Instant } from '@jointly/kernel';
import { getOrThrow } from '../../framework/get-or-throw';
import { findOriginalItemId } from './account';
import { billPartId, chargeOfOwnersPart, redatingId, wholeBillId } from './item-ids';
import type { Item, Items, Shown } from './items';

/** The ids of a bill's items. It has several if its parts have different due dates. */
export function partsOfBill(items: Items, billId: string): string[] {
  const ids = [billId];
  while (items.has(billPartId(billId, ids.length + 1))) ids.push(billPartId(billId, ids.length + 1));
  return ids;
}

/**
 * A bill can be divided later, to give its first part an earlier due date. For the other part, this lists the open
 * amounts that the member saw before: those of the whole bill, up to the amount of that part.
 */
export function listShownAsWhole(items: Items, { itemId, minor, continues }: Item, dividedAt: Instant): Shown[] {
  const billId = wholeBillId(itemId);
  if (continues || !items.has(redatingId(billId))) return [];
  const shown = items.get(billId)?.shown ?? [];
  return shown
    .filter(({ at }) => at < dividedAt)
    .map(({ at, open, payments }) => {
      const openOfPart = Math.min(open, minor);
      const paymentsField = payments && { payments: mapValues(payments, (paid) => Math.min(paid, minor - openOfPart)) };
      return { at, open: openOfPart, ...paymentsField };
    });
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
const withSuccessors = (items: Items, bill: Item): Item[] => [
  bill,
  ...(bill.continuedBy ?? []).flatMap((id) => withSuccessors(items, getOrThrow(items, id))),
];

/** The bill with which a chain began. */
export function firstBill(items: Items, item: Item): Item {
  const earlierBill = findContinuedBill(items, item);
  return earlierBill ? firstBill(items, earlierBill) : item;
}

/** Names the chain that an item bills or corrects, by the id of its first bill. */
export const findChainId = (items: Items, { itemId }: Item): string =>
  firstBill(items, getOrThrow(items, findOriginalItemId(items, itemId))).itemId;

/** All bills of a chain, beginning with the first. */
export const billsOfChain = (items: Items, item: Item): Item[] => withSuccessors(items, firstBill(items, item));
