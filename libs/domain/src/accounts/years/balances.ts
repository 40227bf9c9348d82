// The balances with which a year ends.
import { addTo } from '@jointly/kernel';
import { classOfAccount, type AccountClass } from '../chart';
import { earlierResultsAccount, feesAccount, groupOfAccount } from './groups';

/** Balances in minor units by account, debits positive. Accounts without a balance are left out. */
export type Balances = ReadonlyMap<string, number>;

/**
 * Returns the class, such as income or equity, under which an annual statement shows an account. The accounts for
 * earlier results and for fees exist only in statements: nothing is posted to them.
 */
export function classInStatement(account: string, balance = 0): AccountClass {
  if (account === earlierResultsAccount) return 'EQUITY';
  if (account === feesAccount || groupOfAccount(account) === 'ACTION_INCOME') return 'INCOME';
  return classOfAccount(account, balance);
}

const isIncomeOrExpense = (account: string): boolean => ['INCOME', 'EXPENSE'].includes(classInStatement(account));

/**
 * Calculates the balances at the end of a year. Income and expenses begin each year at zero. So the income and
 * expenses of earlier years are moved to the account for earlier results.
 * @param opening the sums of all postings before the year
 * @param closing the sums of all postings until its end
 */
export function balancesOfYear(opening: Balances, closing: Balances): Balances {
  const balances = new Map(closing);
  for (const [account, minor] of opening) {
    if (!isIncomeOrExpense(account)) continue;
    addTo(balances, account, -minor);
    addTo(balances, earlierResultsAccount, minor);
  }
  return new Map([...balances].filter(([, minor]) => minor !== 0));
}
