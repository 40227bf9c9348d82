// Computes an association's balance sheet, and the income and costs of each joint action, from the accounts of its
// books.
import { classOfAccount, idSchema } from '@jointly/domain';
import { described, groupBy, money, moneySchema, nullable, orThrow, type Currency, type Money } from '@jointly/kernel';
import { sumBy } from 'es-toolkit';
import { defineDocument, type DocumentOf } from '../document';
import type { LedgerDocument } from './documents';

export const balanceSheetShape = defineDocument(
  'BalanceSheet',
  'The balance sheet of a book. `money`, `receivables`, `assets` and `unshared` add up to the same amount as the other six.',
  {
    money: described(moneySchema, 'The money in the bank, in cash and in mobile accounts.'),
    receivables: described(moneySchema, 'What members and others owe.'),
    assets: described(moneySchema, 'The value of assets after depreciation, and the deposits on empties.'),
    unshared: described(
      moneySchema,
      'What joint actions cost beyond what their members were charged. Negative if members were charged more.',
    ),
    payables: described(
      moneySchema,
      'Debts to suppliers and others, including loans and members’ credit and deposits.',
    ),
    tax: described(moneySchema, 'Debts to the tax office. Negative if it owes money.'),
    grants: described(moneySchema, 'Grants for joint actions.'),
    capital: described(moneySchema, 'Members’ capital, in the book itself and in joint actions.'),
    reserves: described(moneySchema, 'The money that is set aside in reserves.'),
    result: described(moneySchema, 'Earnings, less costs, losses and distributions.'),
  },
);
export type BalanceSheet = DocumentOf<typeof balanceSheetShape>;

/**
 * Builds the balance sheet by adding up accounts by their names, such as `bank`, `party:…` or `asset:…`. Liabilities
 * and capital have negative balances, so their sign is changed.
 * @param debts what parties owe to the book, in minor units. The parties' accounts show only the net amount: if they
 * add up to 300 and `debts` is 500, the book owes them 200.
 */
export function buildBalanceSheet(
  accounts: readonly LedgerDocument[],
  currency: Currency,
  debts: number,
): BalanceSheet {
  const sumAccounts = (namePattern: RegExp): number =>
    sumBy(accounts, ({ account, balance }) => (namePattern.test(account) ? balance.minor : 0));
  const debit = (minor: number): Money => money(minor, currency);
  const credit = (minor: number): Money => money(-minor, currency);
  return {
    money: debit(sumAccounts(/^(bank(:.+)?|cash|mobile)$/)),
    receivables: debit(debts),
    assets: debit(sumAccounts(/^(asset:|empties$)/)),
    unshared: debit(sumAccounts(/^action:/)),
    payables: credit(sumAccounts(/^(party:|loan$)/) - debts),
    tax: credit(sumAccounts(/^tax$/)),
    grants: credit(sumAccounts(/^grant:/)),
    capital: credit(sumAccounts(/^(capital:|equity$)/)),
    reserves: credit(sumAccounts(/^(reserve|opening$)/)),
    result: credit(sumAccounts(/^(use|income|cost|surplus|loss|revenue|expense)\b/)),
  };
}

export const resultShape = defineDocument(
  'IncomeAndCosts',
  'What a joint action, or the book itself, earned and cost.',
  {
    actionId: nullable(idSchema, 'The joint action. Null for the book’s own income, expenses and losses.'),
    income: described(moneySchema, 'Charges for use, and other income.'),
    costs: described(moneySchema, 'Costs, including depreciation and write-offs.'),
  },
);
export type IncomeAndCosts = DocumentOf<typeof resultShape>;

const noAction = '';

/** The account of a joint action has a name such as `cost:<kind>:<id>`. The book's own accounts have no id. */
function readActionId(account: string): string {
  const [, , actionId = noAction] = account.split(':');
  return actionId;
}

/** Returns income and costs for each joint action, from the changes of the accounts within a period. */
export function sumResultsByAction(accounts: readonly LedgerDocument[]): IncomeAndCosts[] {
  const results = accounts.filter(({ account }) => ['INCOME', 'EXPENSE'].includes(classOfAccount(account)));
  const accountsByAction = groupBy(results, ({ account }) => readActionId(account));
  return [...accountsByAction].map(([actionId, actionAccounts]) => {
    const { currency } = orThrow(actionAccounts[0], 'the first account of a group').balance;
    const sumClass = (accountClass: string): number =>
      sumBy(actionAccounts, ({ account, balance }) => (classOfAccount(account) === accountClass ? balance.minor : 0));
    // Income has a negative balance.
    const income = money(-sumClass('INCOME'), currency);
    const costs = money(sumClass('EXPENSE'), currency);
    return { actionId: actionId === noAction ? null : actionId, income, costs };
  });
}
