// Arranges the balances of a year as an annual statement.
import { money, addTo, subtractMoney, type Currency } from '@jointly/kernel';
import { sum, sortBy, uniq } from 'es-toolkit';
import { categoryOfAccount, type AccountClass } from '../chart';
import { classInStatement, type Balances } from './balances';
import { accountGroups, feesAccount, groupOfAccount, type AccountGroup } from './groups';

/**
 * Returns two lines that show the fees of joint actions as income that was put into the reserve. Statements and the
 * journal add these lines, because joint actions post their fees straight to the reserve.
 * @param toReserve what was posted to the reserve, debits positive
 */
export function feeLines(toReserve: number): [account: string, minor: number][] {
  if (toReserve === 0) return [];
  return [
    ['surplus', -toReserve],
    [feesAccount, toReserve],
  ];
}

/**
 * Moves each party's debts to an account of their own, so that the party's credit is not set off against them. A party
 * that owes 100 and has paid a deposit of 30 is shown with both amounts, and not as owing 70. Setting them off would
 * mislead: a deposit pays no other bill, and the book's own account has the items of many unrelated parties.
 */
export function withDebtsApart(balances: Balances, debts: Balances): Balances {
  const splitBalances = new Map(balances);
  for (const [account, minor] of debts) {
    splitBalances.set(account, (balances.get(account) ?? 0) - minor);
    splitBalances.set(`${account}:debts`, minor);
  }
  return splitBalances;
}

/** These groups have a row for each joint action. */
const groupsByAction: readonly AccountGroup[] = ['USE', 'ACTION_INCOME', 'ACTION_COSTS', 'EQUIPMENT'];

/**
 * Adds up the balances of one class of accounts for each row of the statement. A row's key is
 * `<group> <joint action> <category>`. Debits are positive for assets and expenses, and credits for the other classes.
 */
function sumByRow(accountClass: AccountClass, balances: Balances): Map<string, number> {
  const sign = accountClass === 'ASSET' || accountClass === 'EXPENSE' ? 1 : -1;
  const sums = new Map<string, number>();
  for (const [account, minor] of balances) {
    if (classInStatement(account, minor) !== accountClass) continue;
    const group = groupOfAccount(account);
    const actionId = groupsByAction.includes(group) ? account.split(':')[2] : '';
    const categoryAccount = categoryOfAccount(account) ? account : '';
    const key = [group, actionId, categoryAccount].join(' ');
    addTo(sums, key, sign * minor);
  }
  return sums;
}

/** Builds the section for one class of accounts, such as the income, with the previous year's amounts beside it. */
export function buildSection(
  accountClass: AccountClass,
  yearBalances: Balances,
  previousBalances: Balances,
  currency: Currency,
) {
  const sums = sumByRow(accountClass, yearBalances);
  const previousSums = sumByRow(accountClass, previousBalances);
  const rows = uniq([...sums.keys(), ...previousSums.keys()]).map((key) => {
    const [group, actionId, categoryAccount] = key.split(' ') as [AccountGroup, string, string];
    return {
      group,
      actionId: actionId || null,
      ...(categoryAccount && { categoryAccount }),
      amount: money(sums.get(key) ?? 0, currency),
      previous: money(previousSums.get(key) ?? 0, currency),
    };
  });
  const filledRows = rows.filter(({ amount, previous }) => amount.minor !== 0 || previous.minor !== 0);
  return {
    rows: sortBy(filledRows, [({ group }) => accountGroups.indexOf(group)]),
    total: money(sum([...sums.values()]), currency),
    previousTotal: money(sum([...previousSums.values()]), currency),
  };
}

export function buildSections(
  { currency }: { readonly currency: Currency },
  balances: Balances,
  previousBalances: Balances = new Map(),
) {
  const buildSectionOfClass = (accountClass: AccountClass) =>
    buildSection(accountClass, balances, previousBalances, currency);
  const income = buildSectionOfClass('INCOME');
  const expenses = buildSectionOfClass('EXPENSE');
  return {
    income,
    expenses,
    surplus: subtractMoney(income.total, expenses.total),
    previousSurplus: subtractMoney(income.previousTotal, expenses.previousTotal),
    assets: buildSectionOfClass('ASSET'),
    liabilities: buildSectionOfClass('LIABILITY'),
    funds: buildSectionOfClass('EQUITY'),
  };
}
