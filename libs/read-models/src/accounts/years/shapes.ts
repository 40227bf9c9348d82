// What the API shows of financial years, their statements and the journal.
import { Type } from '@sinclair/typebox';
import { accountGroupSchema, idSchema, instantSchema } from '@jointly/domain';
import { described, enumSchema, moneySchema, nullable, optional } from '@jointly/kernel';
import { defineDocument, evidence, sealedText, type DocumentOf } from '../../document';
import { correctsDay } from '../documents';

const startsAt = described(instantSchema, 'The first moment of the year, in the association’s time zone.');
const endsAt = described(instantSchema, 'The first moment after the year.');
const group = described(accountGroupSchema, 'Where statements show it.');
const number = described(Type.String(), 'The number that the book has set for the group, or else the default.');

const cashCountShape = defineDocument('CashCount', 'The count of the cash box with which a year is closed.', {
  countedAt: described(instantSchema, 'A moment of the day at whose end it was counted.'),
  counted: described(moneySchema, 'The money that was in the cash box.'),
  inBooks: described(moneySchema, 'The cash that the books show at the end of that day.'),
  difference: described(moneySchema, 'The count less the books. Below zero, money is missing.'),
  countedById: described(idSchema, 'The person who proposed the closing.'),
  note: nullable(sealedText, 'What that person added. Null if nothing.'),
  evidence: nullable(evidence, 'The signed sheet of the count. Null if there is none.'),
});
export type CashCount = DocumentOf<typeof cashCountShape>;

const closingShape = defineDocument('YearClosing', 'One closing of a financial year.', {
  number: described(Type.Integer(), 'The number of its statement, from 1 for each year.'),
  closedAt: described(instantSchema, 'When the second person approved.'),
  approvedById: described(idSchema, 'The second person.'),
  sequence: described(
    Type.Integer(),
    'The number of the closing event in the log. The year contains only earlier postings.',
  ),
  reopenedAt: nullable(instantSchema, 'When the year was reopened. Null while this closing holds.'),
});

export const financialYearShape = defineDocument('FinancialYear', 'A financial year of a book.', {
  startsAt,
  endsAt,
  status: described(
    enumSchema('FinancialYearStatus', 'Whether entries can still change a year.', {
      RUNNING: 'It has not ended yet.',
      OPEN: 'It has ended and is not closed.',
      CLOSED: 'It is closed, by itself or with the first closed year after it.',
    }),
    'Whether entries can still change it.',
  ),
  isNextToClose: described(Type.Boolean(), 'Whether it has ended, and no other year has to be closed first.'),
  wasKept: described(Type.Boolean(), 'False if the book begins on its last day or later, as with opening balances.'),
  isLatestClosed: described(Type.Boolean(), 'Whether it is the one year that can be reopened.'),
  proposalId: nullable(idSchema, 'The proposal to close or reopen it. Null if none waits.'),
  closings: described(Type.Array(closingShape), 'Each time that it was closed, the earliest first.'),
});
export type FinancialYearDocument = DocumentOf<typeof financialYearShape>;

const rowShape = defineDocument('AnnualStatementRow', 'A row of an annual statement.', {
  group: described(accountGroupSchema, 'The accounts that it adds up.'),
  actionId: nullable(idSchema, 'The joint action. Null for groups that have one row for the whole book.'),
  categoryAccount: optional(
    Type.String(),
    'For the book’s own income and expenses: the category, as `categories` lists it.',
  ),
  actionTitle: optional(
    nullable(Type.String()),
    'The title of the joint action. A closed statement keeps that of the day of its closing.',
  ),
  categoryName: optional(
    nullable(Type.String()),
    'What the book calls the category, or called it at the closing. Null for a standard name.',
  ),
  amount: described(moneySchema, 'The amount of this year, positive on the usual side of its section.'),
  previous: described(moneySchema, 'The same of the year before.'),
});

export const sectionShape = defineDocument(
  'AnnualStatementSection',
  'A part of an annual statement, such as the income.',
  {
    rows: described(Type.Array(rowShape), 'The rows that have an amount in either year.'),
    total: described(moneySchema, 'The sum of this year.'),
    previousTotal: described(moneySchema, 'The sum of the year before.'),
  },
);
export type StatementSection = DocumentOf<typeof sectionShape>;

const yearlyAmountShape = defineDocument('YearlyAmount', 'An amount of a year, beside that of the year before.', {
  amount: described(moneySchema, 'The figure for this year.'),
  previous: described(moneySchema, 'The same of the year before.'),
});

const savedShape = defineDocument(
  'SavedInYear',
  'Members’ savings and gains in a year, as in `results`. A closed statement has what was known at its closing. Sales that followed a campaign are not included.',
  {
    isHard: described(
      Type.Boolean(),
      'Whether they are measured against independent prices. Hard and soft savings are never added up.',
    ),
    amount: described(moneySchema, 'The savings of this year.'),
    previous: described(moneySchema, 'The same of the year before.'),
  },
);

const account = {
  account: described(
    Type.String(),
    'Its name in the books, such as bank or party:… The account `results` has the income and expenses of earlier years, and `fees` what joint actions paid into the reserves.',
  ),
  group,
  number,
  class: described(
    enumSchema('AccountClass', 'The side of a statement that an account is usually on.', {
      ASSET: 'What the book has or is owed.',
      LIABILITY: 'What it owes.',
      EQUITY: 'Its own funds.',
      INCOME: 'What it earned.',
      EXPENSE: 'What it spent or lost.',
    }),
    'Its class, whatever its balance is.',
  ),
  partyId: nullable(idSchema, 'The enterprise or supplier whose account it is. Null for other accounts.'),
  actionId: nullable(idSchema, 'The joint action whose account it is. Null for other accounts.'),
};

export const accountAmountShape = defineDocument(
  'AccountAmount',
  'An account with its balance, or with its side of an entry.',
  {
    ...account,
    amount: described(moneySchema, 'A debit is above zero, and a credit below.'),
  },
);
export type AccountAmount = DocumentOf<typeof accountAmountShape>;

const bankBalanceShape = defineDocument('BankAccountBalance', 'What a bank account holds at the end of a year.', {
  account: described(Type.String(), 'Its key in the ledger, such as bank:savings.'),
  name: nullable(Type.String(), 'What the book calls it, or called it at the closing. Null if it has no name.'),
  amount: described(moneySchema, 'The balance. Below zero for an overdraft.'),
});

export const annualStatementShape = defineDocument(
  'AnnualStatement',
  'The income, expenses and balance sheet of a financial year. The assets equal the liabilities, the funds and the surplus together.',
  {
    year: described(financialYearShape, 'The year that it is about.'),
    bankBalances: described(Type.Array(bankBalanceShape), 'The bank accounts that the row BANK adds up.'),
    bookName: described(Type.String(), 'The name of the association or the consortium, as it was at the closing.'),
    proposerName: nullable(
      Type.String(),
      'Who proposed the closing, by their name then. Null without one, or if erased.',
    ),
    approverName: nullable(
      Type.String(),
      'Who approved the closing, by their name then. Null without one, or if erased.',
    ),
    closing: nullable(closingShape, 'The closing that fixed these figures. Null while the year has none of its own.'),
    cashCount: nullable(
      cashCountShape,
      'The count of that closing, or of the one that waits. Null if there is neither.',
    ),
    income: described(
      sectionShape,
      'What the book earned. Goods that were passed on to members at cost are no income.',
    ),
    expenses: described(sectionShape, 'What it spent or lost, including depreciation.'),
    reducedByMediators: described(yearlyAmountShape, 'The part of the group LOSSES that mediators took off bills.'),
    surplus: described(moneySchema, 'Income less expenses. Below zero, a deficit.'),
    previousSurplus: described(moneySchema, 'The same of the year before.'),
    assets: described(sectionShape, 'What it has and is owed at the end of the year.'),
    liabilities: described(sectionShape, 'What it owes at the end of the year.'),
    funds: described(sectionShape, 'Its own funds at the end of the year, without the surplus of the year.'),
    membersSaved: described(
      Type.Array(savedShape),
      'What members saved in the book’s joint actions, for each class of baseline that has savings. The association’s figures include those of its consortia.',
    ),
    borneByAssociation: nullable(
      yearlyAmountShape,
      'What the association bore of these joint actions beyond their fees. Negative if it kept more. Null if `saved` is.',
    ),
    uncounted: nullable(
      yearlyAmountShape,
      'What the association took in that is no saving, as in `results`. Null if `saved` is.',
    ),
    saved: nullable(
      yearlyAmountShape,
      'Members’ hard savings, with the association’s own gain or loss. Null if an earlier release closed the year: `membersSaved` then adds up every baseline, by the day of recording.',
    ),
    lateEntryCount: described(
      Type.Integer(),
      'The entries that belong to a closed year and count on the first day of this one.',
    ),
    accounts: described(
      Type.Array(accountAmountShape),
      'The balance of each account at the end of the year. Together they add up to zero.',
    ),
  },
);
export type AnnualStatement = DocumentOf<typeof annualStatementShape>;

export const unfinishedShape = defineDocument('UnfinishedWork', 'Something to look at before a year is closed.', {
  kind: described(
    enumSchema('UnfinishedKind', 'What is unfinished at the end of a year.', {
      UNCONFIRMED_ENTRIES: 'Entries with a date in the year wait for a second person.',
      UNAPPROVED_INVOICES: 'Suppliers’ invoices or costs wait for a second person.',
      UNINVOICED_ORDERS: 'Purchases or order rounds were ordered, and the books have no supplier’s invoice for them.',
      UNSHARED_COSTS: 'Joint actions have costs that members were not charged, or the reverse.',
      UNNAMED_ITEMS: 'Payments or costs that name no party are still open.',
      DISPUTED_ITEMS: 'Bills are disputed.',
      OVERDUE_DEBTS: 'Debts that were overdue at the end of the year are still unpaid.',
      NEGATIVE_MONEY: 'The bank, the cash box or mobile money is below zero.',
      UNCREDITED_EMPTIES: 'Suppliers have not credited deposits. Give them up if the empties are gone.',
    }),
    'Its kind. Each value of the enum says what it means.',
  ),
  count: described(Type.Integer(), 'The number of entries, joint actions or accounts.'),
  amount: nullable(moneySchema, 'Their amounts together, each without its sign. Null if they are not known yet.'),
  actionIds: described(Type.Array(idSchema), 'For `UNSHARED_COSTS`: the joint actions. Empty for other kinds.'),
});
export type UnfinishedWork = DocumentOf<typeof unfinishedShape>;

export const accountNumberShape = defineDocument('AccountNumber', 'The number of a group of accounts in the journal.', {
  group,
  number,
});

export const journalEntryShape = defineDocument('JournalEntry', 'One double entry of a book.', {
  sequence: described(Type.Integer(), 'The number of the event that posted it, which no other entry has.'),
  itemId: described(idSchema, 'The debt, payment or transfer that it is for.'),
  datedAt: described(instantSchema, 'The accounting date: when it counts in the books.'),
  belongsAt: nullable(instantSchema, 'Its own date, if that year was closed when it was posted. Otherwise null.'),
  recordedAt: described(instantSchema, 'When it was posted.'),
  correctsDay,
  lines: described(Type.Array(accountAmountShape), 'Its sides, debits first. They add up to zero.'),
});
