// Arranges the balances of a year as an annual statement.
import {
  accountGroups,
  categoryOfAccount,
  classInStatement,
  feesAccount,
  groupOfAccount,
  type AccountClass,
  type AccountGroup,
  type Balances,
} from '@jointly/domain';
import { money, addTo, type Currency } from '@jointly/kernel';
import { sum, sortBy, uniq } from 'es-toolkit';
import type { StatementSection } from './shapes';

/**
 * Joint actions post their fees straight to the reserve. Statements and the journal add these two lines, which show
 * the same amount as income that was put into the reserve.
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
 * Gives each party's debts an account of their own, so that its credit is no longer set off against them. The book's
 * own account has the items of many unrelated parties, and a deposit pays no other bill.
 */
export function withDebtsApart(balances: Balances, debts: Balances): Balances {
  const apart = new Map(balances);
  for (const [account, minor] of debts) {
    apart.set(account, (balances.get(account) ?? 0) - minor);
    apart.set(`${account}:debts`, minor);
  }
  return apart;
}

/** These groups have a row for each joint action. */
const groupsByAction: readonly AccountGroup[] = ['USE', 'ACTION_INCOME', 'ACTION_COSTS', 'EQUIPMENT'];

/** The sums of a class by `<group> <joint action> <category>`. Each is positive on its usual side. */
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

/** One class of accounts, with the year before beside it. */
export function buildSection(
  accountClass: AccountClass,
  year: Balances,
  before: Balances,
  currency: Currency,
): StatementSection {
  const sums = sumByRow(accountClass, year);
  const previousSums = sumByRow(accountClass, before);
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
