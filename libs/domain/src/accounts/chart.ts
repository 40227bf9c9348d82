// The chart of accounts: the names of the accounts in a book, and the class of each.
import { Type, type Static } from '@sinclair/typebox';
import { enumSchema, type ActionRef } from '@jointly/kernel';

export const incomeCategorySchema = enumSchema('IncomeCategory', 'What income of the book itself is from.', {
  DUES: 'Membership dues.',
  JOINING_FEES: 'Joining fees.',
  DONATIONS: 'Donations.',
  GRANTS: 'Grants that are for no joint action.',
  SERVICES: 'Services and sales, such as a training or a rented room.',
  INTEREST: 'Interest.',
  EXCHANGE: 'Gains from exchange rates.',
  DIFFERENCES: 'Small amounts that were paid above a bill.',
  OVERAGE: 'Money that was counted and that the books did not contain.',
  OTHER: 'Other income.',
});
export type IncomeCategory = Static<typeof incomeCategorySchema>;

export const expenseCategorySchema = enumSchema('ExpenseCategory', 'What an expense of the book itself is for.', {
  RENT: 'Rent, power and water.',
  STAFF: 'Wages and allowances.',
  OFFICE: 'Office supplies, telephone and internet.',
  TRAVEL: 'Travel and transport.',
  MEETINGS: 'Meetings and training.',
  FEES: 'Licences, taxes and professional fees.',
  BANK_FEES: 'Fees of banks and mobile money services.',
  INTEREST: 'Interest on loans.',
  EXCHANGE: 'Losses from exchange rates.',
  DIFFERENCES: 'Small amounts that were missing from a payment.',
  SHORTFALL: 'Money that is missing, for example after a cash count.',
  OTHER: 'Other expenses.',
});
export type ExpenseCategory = Static<typeof expenseCategorySchema>;

/** The account of a category of income, such as `revenue:dues`. Accounts named `income` belong to joint actions. */
export const incomeAccount = (category: IncomeCategory): string => `revenue:${category.toLowerCase()}`;

/** The account of a category of expenses, such as `expense:bank_fees`. */
export const expenseAccount = (category: ExpenseCategory): string => `expense:${category.toLowerCase()}`;

/** The categories that every book has, by their accounts. */
export const standardCategories: ReadonlyMap<string, IncomeCategory | ExpenseCategory> = new Map([
  ...(Object.keys(incomeCategorySchema.words) as IncomeCategory[]).map(
    (category) => [incomeAccount(category), category] as const,
  ),
  ...(Object.keys(expenseCategorySchema.words) as ExpenseCategory[]).map(
    (category) => [expenseAccount(category), category] as const,
  ),
]);

const accountOfCategory = /^(revenue|expense):[a-z_]{1,40}$/;

/** A category is known by its account, which never changes. */
export const categoryAccountSchema = Type.String({
  pattern: accountOfCategory.source,
  must: 'be "revenue:" or "expense:" with up to 40 small letters or underscores, such as "expense:rent"',
});

/**
 * The standard category of an account of the book's own income or expenses: OTHER for one that the book added. Other
 * accounts have none.
 */
export const categoryOfAccount = (account = '') =>
  accountOfCategory.test(account) ? (standardCategories.get(account) ?? 'OTHER') : undefined;

/**
 * The pattern of accounts that a book has only once. `equity` is capital that members paid into the book itself, and
 * `loan` what it borrowed. Each line of an opening list is posted against `opening`. The balance that remains on
 * `opening` then goes to the reserve. `empties` has the deposits that suppliers have yet to credit.
 */
export const accountsOfBook =
  'bank(:[a-z_]{1,40})?|cash|mobile|tax|loss|reserve(:[A-Za-z0-9_-]{1,80})?|opening|equity|loan|empties|(revenue|expense):[a-z_]{1,40}';

export const moneyPlaceSchema = enumSchema('MoneyPlace', 'Where a book keeps money.', {
  BANK: 'In the bank.',
  CASH: 'In the cash box.',
  MOBILE: 'In a mobile money account.',
});

/** Every book has the main bank account `bank`. It can add others, such as `bank:savings`. */
export const bankAccountSchema = Type.String({
  pattern: '^bank(:[a-z_]{1,40})?$',
  must: 'be "bank", or "bank:" with up to 40 small letters or underscores, such as "bank:savings"',
});

export const isAddedBankAccount = (account = ''): boolean => account.startsWith('bank:');

export const isBankAccount = (account = ''): boolean => account === 'bank' || isAddedBankAccount(account);

export const isMoneyAccount = (account = ''): boolean => isBankAccount(account) || ['cash', 'mobile'].includes(account);

/** The value that stands for an account in an enum, such as CASH. All bank accounts are BANK. */
export const codeOfAccount = (account: string): string => (isBankAccount(account) ? 'BANK' : account.toUpperCase());

export type AccountClass = 'ASSET' | 'LIABILITY' | 'EQUITY' | 'INCOME' | 'EXPENSE';

/** The first part of an account's name gives its class. A `surplus` that was shared out reduces equity. */
const classes: Readonly<Record<AccountClass, readonly string[]>> = {
  ASSET: ['bank', 'cash', 'mobile', 'party', 'asset', 'action', 'empties'],
  LIABILITY: ['tax', 'loan'],
  EQUITY: ['reserve', 'opening', 'equity', 'capital', 'grant', 'surplus'],
  INCOME: ['revenue', 'use', 'income'],
  EXPENSE: ['expense', 'cost', 'loss'],
};

/**
 * The class of an account, by its full name.
 * @param balance in minor units, debits positive. With it, a party that is owed money and a joint action that charged
 * more than it cost are liabilities, and a tax refund is an asset.
 */
export function classOfAccount(account: string, balance = 0): AccountClass {
  const [group = ''] = account.split(':');
  if (balance < 0 && ['party', 'action', 'empties'].includes(group)) return 'LIABILITY';
  if (balance > 0 && group === 'tax') return 'ASSET';
  const accountClass = (Object.keys(classes) as AccountClass[]).find((name) => classes[name].includes(group));
  if (!accountClass) throw new Error(`The chart of accounts has no account ${account}.`);
  return accountClass;
}

/**
 * Items of dues and of an opening list have these two values in `action.kind`, although they come from no joint action.
 */
export const duesKind = 'dues';
export const openingKind = 'openingList';

/** Whether an item, or a fact about one, comes from a joint action. Dues and opening items do not. */
export const isJointAction = ({ kind }: Pick<ActionRef, 'kind'>): boolean => kind !== duesKind && kind !== openingKind;

/** Whether an item comes from a joint action that was recorded afterwards. The member has not promised to pay it. */
export const isOfRecord = ({ action }: { readonly action?: Pick<ActionRef, 'kind'> }): boolean =>
  action?.kind === 'recordedAction';

/** This value of `action.part` keeps what a member paid to a record's supplier apart from its share. */
export const outlayPart = 'outlay';

/** Whether an item credits what a member paid for the others, or takes that back. It is no income or cost of the member. */
export const isOutlay = ({ action }: { readonly action?: { readonly part?: string } }): boolean =>
  action?.part === outlayPart;
