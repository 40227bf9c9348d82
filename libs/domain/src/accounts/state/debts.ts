// A debt is a first bill with all bills that replace or raise it. Each bill keeps its own due date, but the debt is
// one commitment, and a payment can name it by any of its bills. `increases.ts` has the rule for write-offs and disputes.
import { sumBy } from 'es-toolkit';
import { getOrThrow, updateOrThrow } from '../../framework/get-or-throw';
import { inPostingOrder, type Item, type Items } from './items';

/** The id of the first bill of the debt that an item bills or corrects. */
export const findDebtId = (items: Items, { itemId, debtId, undoes }: Item): string =>
  undoes === undefined ? (debtId ?? itemId) : findDebtId(items, getOrThrow(items, undoes));

/** All bills of an item's debt in the order of posting, including those that were taken back. */
export function billsOfDebt(items: Items, item: Item): Item[] {
  const first = getOrThrow(items, findDebtId(items, item));
  if (!first.laterBills) return [first];
  return inPostingOrder([first, ...first.laterBills.map((id) => getOrThrow(items, id))]);
}

/** Adds up an amount over all bills of an item's debt. */
export const sumOfDebt = (items: Items, item: Item, amount: 'left' | 'open' | 'lost'): number =>
  sumBy(billsOfDebt(items, item), (bill) => bill[amount]);

/** Adds a bill to the debt of an earlier bill. Bills that had raised it come along. */
export function withJoinedDebt(before: Items, billId: string, earlierId: string): Items {
  const earlierBill = before.get(earlierId);
  if (!earlierBill) return before;
  const debtId = findDebtId(before, earlierBill);
  const bill = getOrThrow(before, billId);
  if (debtId === findDebtId(before, bill)) return before;
  const joiningIds = billsOfDebt(before, bill).map(({ itemId }) => itemId);
  const { laterBills = [] } = getOrThrow(before, debtId);
  let items = updateOrThrow(before, debtId, { laterBills: [...laterBills, ...joiningIds] });
  for (const id of joiningIds) items = updateOrThrow(items, id, { debtId });
  return items;
}

/** Whether an open or ended dispute names this very bill. */
export const hasOwnDispute = ({ disputed, decidedBy = [] }: Item): boolean =>
  disputed !== undefined || decidedBy.length > 0;

export const wasDisputed = (items: Items, item: Item): boolean => billsOfDebt(items, item).some(hasOwnDispute);
