// From when a credit, such as a payment or a refund, counts as having settled a bill.
import { earliest, type Instant } from '@jointly/kernel';
import type { Item } from '../state/account';
import { isRefundOfRound, requireItemDate } from '../state/items';

/** The day that was typed for a credit. */
export const findStatedDate = (credit: Item): Instant => credit.paidAt ?? requireItemDate(credit);

/** A credit that was dated far back has `countsFrom`, and counts only from then. */
export const findBelievedDate = (credit: Item): Instant => credit.countsFrom ?? findStatedDate(credit);

/** An item's date, or the time of its entry if the day of its trade was corrected to a later one. */
const findFirstDate = (item: Item): Instant =>
  earliest(requireItemDate(item), item.countsFrom ?? requireItemDate(item));

export const isForSameAction = (credit: Item, bill: Item): boolean => credit.action?.id === bill.action?.id;

/** A round's refund for crates settles that round's bill from the bill's own day, however late it is entered. */
export function dateSettlement(credit: Item, bill: Item): Instant {
  if (!isRefundOfRound(credit)) return findBelievedDate(credit);
  return findFirstDate(isForSameAction(credit, bill) ? bill : credit);
}
