// A debt is one commitment, but an excuse for an increase must not clear the rest of the debt.
import { sumBy } from 'es-toolkit';
import { currentDueDate, type Item, type Items, type OpenAccount } from '../state/account';
import { isExcused } from '../state/disputed-bills';
import type { Counting } from './counting';
import { isUnpaidOrLate, listParts, type DebtPart } from './debt-parts';

/** Whether mediators excused the whole debt, or an increase of a debt whose other bills were paid in time. */
export function isDebtExcused(account: OpenAccount, bill: Item, counting: Counting): boolean {
  const { items } = account;
  const excusedBills = counting.listDisputed(items, bill).filter(({ excused }) => excused);
  if (excusedBills.length === 0) return false;
  if (excusedBills.some(({ isIncreaseOnly }) => !isIncreaseOnly)) return true;
  const otherBills = counting.listBills(items, bill).filter((item) => !isExcused(items, item));
  return !listParts(account, otherBills, counting).some((part) => isUnpaidOrLate(part, counting));
}

/** Treats the excused increases in a part like unsigned goods, which never count against the member. */
export function excuseIncreases(items: Items, bills: readonly Item[], part: DebtPart): DebtPart {
  if (!bills.some(({ excused, isIncreaseOnly }) => excused && isIncreaseOnly)) return part;
  const excusedBills = bills.filter((bill) => isExcused(items, bill) && currentDueDate(items, bill) === part.dueAt);
  const excusedAmount = sumBy(excusedBills, ({ left }) => left);
  return { ...part, unsigned: Math.max(part.unsigned, excusedAmount) };
}
