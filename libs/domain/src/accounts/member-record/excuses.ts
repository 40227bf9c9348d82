// Mediators can excuse a late debt, or only an increase of it. A bill of 100 is raised by 20, and those 20 are excused.
// If the member paid the 100 late too, that still counts against it.
// A bill's `isIncreaseOnly` says that its dispute was only about the increase. A "part" of a debt is what is due on one
// date. `counting` groups bills into debts, by the rules of one version of the formula of reliability.
import { sumBy } from 'es-toolkit';
import { currentDueDate, type Item, type Items, type OpenAccount } from '../state/account';
import { isExcused } from '../state/disputed-bills';
import type { Counting } from './counting';
import { listParts, type DebtPart } from './debt-parts';
import { isUnpaidOrLate } from './outcomes';

/** Whether mediators excused the whole debt, or an increase of a debt whose other bills were paid in time. */
export function isDebtExcused(account: OpenAccount, bill: Item, counting: Counting): boolean {
  const { items } = account;
  const excusedBills = counting.listDisputed(items, bill).filter(({ excused }) => excused);
  if (excusedBills.length === 0) return false;
  if (excusedBills.some(({ isIncreaseOnly }) => !isIncreaseOnly)) return true;
  const otherBills = counting.listBills(items, bill).filter((item) => !isExcused(items, item));
  return !listParts(account, otherBills, counting).some((part) => isUnpaidOrLate(part, counting));
}

/**
 * Raises a part's `unsigned` to cover its excused increases. That field is the amount that never counts against the
 * member, usually for goods that it did not sign for.
 */
export function excuseIncreases(items: Items, bills: readonly Item[], part: DebtPart): DebtPart {
  if (!bills.some(({ excused, isIncreaseOnly }) => excused && isIncreaseOnly)) return part;
  const excusedBills = bills.filter((bill) => isExcused(items, bill) && currentDueDate(items, bill) === part.dueAt);
  const excusedAmount = sumBy(excusedBills, ({ left }) => left);
  return { ...part, unsigned: Math.max(part.unsigned, excusedAmount) };
}
