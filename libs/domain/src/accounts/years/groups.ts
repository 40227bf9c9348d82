// The groups in which statements show accounts, and by which an accountant numbers them.
import type { Static } from '@sinclair/typebox';
import { enumSchema, kindOfCategory } from '@jointly/kernel';
import { categoryOfAccount, classOfAccount, expenseCategorySchema, incomeCategorySchema } from '../chart';

/** Puts a prefix before each value of an enum, and keeps its description: `DUES` becomes `INCOME_DUES`. */
function prefixed<Prefix extends string, Word extends string>(prefix: Prefix, words: Readonly<Record<Word, string>>) {
  const entries = Object.entries(words).map(([word, description]) => [`${prefix}_${word}`, description]);
  return Object.fromEntries(entries) as Record<`${Prefix}_${Word}`, string>;
}

/** The groups are listed in the order in which a statement shows them. */
export const accountGroupSchema = enumSchema('AccountGroup', 'A group of accounts in a statement or a journal.', {
  BANK: 'The money in the bank.',
  CASH: 'The money in the cash box.',
  MOBILE: 'The money in mobile money accounts.',
  MEMBERS: 'What enterprises owe or are owed.',
  SUPPLIERS: 'What suppliers and buyers owe or are owed.',
  OTHER_PARTIES: 'What is open with no named party.',
  UNSHARED: 'What joint actions cost and members were not yet charged, or the reverse.',
  EQUIPMENT: 'Shared assets, after depreciation.',
  TAX: 'What is owed to the tax office or refunded by it.',
  LOANS: 'Borrowed money.',
  CAPITAL: 'Members’ capital, in the book itself and in joint actions.',
  GRANTS: 'Grants for joint actions other than campaigns.',
  RESERVES: 'The reserves.',
  SHARED_OUT: 'Surpluses that were shared out or put into reserves.',
  EARLIER_RESULTS: 'Income less expenses of all earlier years.',
  ...prefixed('INCOME', incomeCategorySchema.words),
  ACTION_FEES: 'Fees that joint actions paid into the reserves, less costs that the reserves bore for them.',
  USE: 'What is charged for the use of a shared asset.',
  ACTION_INCOME: 'Other income of a joint action, including contributions and grants for a campaign.',
  ...prefixed('EXPENSE', expenseCategorySchema.words),
  ACTION_COSTS: 'Costs of a joint action, including depreciation.',
  LOSSES: 'What was written off, and other losses and gains.',
  EMPTIES: 'Deposits on empties that suppliers have yet to credit, or that members will get back.',
});
export type AccountGroup = Static<typeof accountGroupSchema>;

export const accountGroups = Object.keys(accountGroupSchema.words) as AccountGroup[];

/** Nothing is posted to this account. A statement adds up the income and expenses of earlier years in it. */
export const earlierResultsAccount = 'results';

/** Nothing is posted to this account. A statement shows in it what joint actions paid straight into the reserves. */
export const feesAccount = 'fees';

/** The groups by the part of an account's name that comes before the first colon. */
const groupsByName: Readonly<Record<string, AccountGroup>> = {
  bank: 'BANK',
  cash: 'CASH',
  mobile: 'MOBILE',
  action: 'UNSHARED',
  asset: 'EQUIPMENT',
  tax: 'TAX',
  loan: 'LOANS',
  equity: 'CAPITAL',
  capital: 'CAPITAL',
  grant: 'GRANTS',
  reserve: 'RESERVES',
  opening: 'RESERVES',
  surplus: 'SHARED_OUT',
  [earlierResultsAccount]: 'EARLIER_RESULTS',
  [feesAccount]: 'ACTION_FEES',
  use: 'USE',
  income: 'ACTION_INCOME',
  cost: 'ACTION_COSTS',
  loss: 'LOSSES',
  empties: 'EMPTIES',
};

function groupOfParty(partyId: string): AccountGroup {
  if (partyId.startsWith('enterprise_')) return 'MEMBERS';
  return partyId.startsWith('supplier_') ? 'SUPPLIERS' : 'OTHER_PARTIES';
}

/** The group of an account, by its full name. */
export function groupOfAccount(account: string): AccountGroup {
  const [name = '', id = ''] = account.split(':');
  // A campaign spends what it is given, so its contributions and grants are no lasting funds.
  if ((name === 'capital' || name === 'grant') && kindOfCategory(id) === 'campaign') return 'ACTION_INCOME';
  if (name === 'party') return groupOfParty(id);
  // Only the book's own income and expenses are not in the table. Their groups are named like `EXPENSE_RENT`.
  return groupsByName[name] ?? (`${classOfAccount(account)}_${categoryOfAccount(account)}` as AccountGroup);
}

/** The account numbers that apply until a book sets its own. They never change: accountants' programs rely on them. */
export const defaultAccountNumbers: Readonly<Record<AccountGroup, string>> = {
  BANK: '1010',
  CASH: '1020',
  MOBILE: '1030',
  MEMBERS: '1200',
  OTHER_PARTIES: '1290',
  UNSHARED: '1300',
  EMPTIES: '1400',
  EQUIPMENT: '1500',
  SUPPLIERS: '2000',
  TAX: '2200',
  LOANS: '2500',
  CAPITAL: '3000',
  GRANTS: '3100',
  RESERVES: '3200',
  SHARED_OUT: '3800',
  EARLIER_RESULTS: '3900',
  INCOME_DUES: '4000',
  INCOME_JOINING_FEES: '4010',
  INCOME_DONATIONS: '4100',
  INCOME_GRANTS: '4110',
  INCOME_SERVICES: '4200',
  INCOME_INTEREST: '4300',
  INCOME_EXCHANGE: '4310',
  INCOME_DIFFERENCES: '4400',
  INCOME_OVERAGE: '4410',
  INCOME_OTHER: '4490',
  ACTION_FEES: '4550',
  USE: '4500',
  ACTION_INCOME: '4600',
  EXPENSE_RENT: '5000',
  EXPENSE_STAFF: '5010',
  EXPENSE_OFFICE: '5020',
  EXPENSE_TRAVEL: '5030',
  EXPENSE_MEETINGS: '5040',
  EXPENSE_FEES: '5050',
  EXPENSE_BANK_FEES: '5300',
  EXPENSE_INTEREST: '5310',
  EXPENSE_EXCHANGE: '5320',
  EXPENSE_DIFFERENCES: '5400',
  EXPENSE_SHORTFALL: '5410',
  EXPENSE_OTHER: '5490',
  ACTION_COSTS: '5500',
  LOSSES: '5900',
};
