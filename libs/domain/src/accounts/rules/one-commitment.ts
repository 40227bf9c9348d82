// A bill that was lowered and raised again has several items on the account. For the member's reliability it is still
// one commitment, so its items are merged before they are judged. Only bills that count for reliability have
// `observed`. An item's `left` is the part that was not reversed, and `open` is the unsettled part of `left`.
import { sumBy } from 'es-toolkit';
import { currentDueDate, type Item, type Items } from '../state/account';
import { billsOfSameDebt, findDisputedBill } from '../state/continued-bills';

/** Items of the same debt are one commitment only if they have the same due date and the same dispute. */
const commitmentKey = (items: Items, bill: Item): string =>
  `${currentDueDate(items, bill)} ${findDisputedBill(items, bill)?.itemId}`;

/**
 * Returns the item as it counts for reliability. The first item of a commitment gets the amounts of all its items, and
 * the others get none.
 */
export function asOneCommitment(items: Items, item: Item): Item {
  const { observed } = item;
  const hasLinkedBills = item.continues !== undefined || item.continuedBy !== undefined;
  if (!observed || item.left === 0 || !hasLinkedBills) return item;
  const key = commitmentKey(items, item);
  const bills = billsOfSameDebt(items, item).filter((bill) => bill.left > 0 && commitmentKey(items, bill) === key);
  const isFirstItem = bills[0]?.itemId === item.itemId;
  if (!isFirstItem) return { ...item, left: 0, open: 0, matchedBy: [] };
  const dueAt = currentDueDate(items, item);
  const hasLapsed = bills.some((bill) => bill.lapsed === dueAt);
  return {
    ...item,
    left: sumBy(bills, ({ left }) => left),
    open: sumBy(bills, ({ open }) => open),
    matchedBy: bills.flatMap(({ matchedBy }) => matchedBy),
    // Lowering a bill leaves its unsigned amount as it was, so a sum would count those goods twice.
    observed: { ...observed, unsigned: Math.max(...bills.map((bill) => bill.observed?.unsigned ?? 0)) },
    ...(dueAt && hasLapsed && { lapsed: dueAt }),
  };
}
