// A bill that was lowered and raised again has several items, and is still one commitment.
import { sumBy } from 'es-toolkit';
import { currentDueDate, type Item, type Items } from '../state/account';
import { billsOfSameDebt, findDisputedBill } from '../state/continued-bills';

/** The item as the figures of trust count it. The first item of a commitment stands for all, and the others for nothing. */
export function asOneCommitment(items: Items, item: Item): Item {
  const { observed } = item;
  if (!observed || item.left === 0 || !(item.continues ?? item.continuedBy)) return item;
  const termsOf = (bill: Item) => `${currentDueDate(items, bill)} ${findDisputedBill(items, bill)?.itemId}`;
  const bills = billsOfSameDebt(items, item).filter((bill) => bill.left > 0 && termsOf(bill) === termsOf(item));
  if (bills[0]?.itemId !== item.itemId) return { ...item, left: 0, open: 0, matchedBy: [] };
  const lapsed = currentDueDate(items, item);
  return {
    ...item,
    left: sumBy(bills, ({ left }) => left),
    open: sumBy(bills, ({ open }) => open),
    matchedBy: bills.flatMap(({ matchedBy }) => matchedBy),
    // Lowering a bill leaves its unsigned amount as it was, so a sum would count those goods twice.
    observed: { ...observed, unsigned: Math.max(...bills.map((bill) => bill.observed?.unsigned ?? 0)) },
    ...(lapsed && bills.some((bill) => bill.lapsed === lapsed) && { lapsed }),
  };
}
