// The years of a book, its journal, its account numbers, its categories and its bank accounts.
import {
  balancesOfYear,
  accountGroups,
  associationBook,
  categoryFields,
  financialYearsStream,
  momentBefore,
  standardCategories,
  bankAccountFields,
  type YearsState,
} from '@jointly/domain';
import { earliest, money, optional, type Instant } from '@jointly/kernel';
import {
  accountAmountShape,
  accountNumberShape,
  defineDocument,
  financialYearShape,
  journalEntryShape,
  type AccountAmount,
  type FinancialYearDocument,
} from '@jointly/read-models';
import { uniq } from 'es-toolkit';
import { OptionalArg } from '../../core/fields/arg-decorators';
import { connectionType } from '../../core/graphql/types/connection';
import { DateTime } from '../../core/graphql/types/scalars';
import { defineField } from '../../core/fields/define-field';
import { pageToConnection, pageRequest } from '../../core/lists/paging';
import { withinPermit } from '../accounts/book-rights';
import { BookArgs, BookPageArgs } from '../accounts/book.args';
import { openBook, isYearWithin, describeAccount, describeYear, accountNumber, waitsFor } from './book-years';
import { listBankAccounts } from '../accounts/bank-accounts';

/** Limits the list of years, since one entry with a mistyped date could otherwise make it span centuries. */
const maxYears = 50;

/** From the present year back to the earliest that has an entry or a closing. @throws Fault FORBIDDEN */
export const financialYears = defineField('Query', 'financialYears', {
  description: 'The financial years of a book, from the present one back to its first entry, 50 at most.',
  type: [financialYearShape],
  args: BookArgs,
  cost: 100,
  waitsFor,
  async answer(viewer, args, models): Promise<FinancialYearDocument[]> {
    const { permitted: period, book } = await openBook(viewer, args, models);
    const { closings, waiting: waitingChange } = book.years;
    const yearChanges = waitingChange ? [...closings, waitingChange] : closings;
    const lastMoments = yearChanges.map(({ endsAt }) => momentBefore(endsAt));
    const firstMoment = lastMoments.reduce(earliest, book.firstDate ?? book.now);
    let oldestYear = book.yearAt(book.now);
    const years = [oldestYear];
    while (oldestYear.startsAt > firstMoment && years.length < maxYears) {
      oldestYear = book.yearAt(momentBefore(oldestYear.startsAt));
      years.push(oldestYear);
    }
    return years.filter((year) => isYearWithin(period, book, year)).map((year) => describeYear(book, year));
  },
});

class JournalArgs extends BookPageArgs {
  @OptionalArg(Boolean, 'Whether the entries are ordered by their accounting days first.')
  byDay?: boolean | null;
}

/** @throws Fault FORBIDDEN */
export const journal = defineField('Query', 'journal', {
  description:
    'The double entries of a period with their account numbers, in the order in which they were recorded, or `byDay`.',
  type: connectionType(journalEntryShape),
  args: JournalArgs,
  isCounted: false,
  cost: 200,
  waitsFor,
  async answer(viewer, args, models) {
    const { permitted: permittedArgs, book } = await openBook(viewer, args, models);
    const { periodStartsAt, periodEndsAt } = permittedArgs;
    const page = await book.queries.journal(periodStartsAt, periodEndsAt, pageRequest(args), Boolean(args.byDay));
    // Counting reads the whole period, so only the first page does it.
    const total = args.after ? null : await book.queries.journalLength(periodStartsAt, periodEndsAt);
    return pageToConnection({ ...page, total }, ({ since: sequence, at: recordedAt, lines, ...entry }) => ({
      ...entry,
      sequence,
      recordedAt,
      lines: lines.map(({ account, amount }) => describeAccount(book, account, amount)),
    }));
  },
});

class OpeningBalancesArgs extends BookArgs {
  @OptionalArg(DateTime, 'The start of the period. Absent for that of the present year.')
  periodStartsAt?: Instant | null;
}

/** @throws Fault FORBIDDEN */
export const openingBalances = defineField('Query', 'openingBalances', {
  description:
    'The balances with which the journal of a period begins. Income and expenses begin each financial year at zero.',
  type: [accountAmountShape],
  args: OpeningBalancesArgs,
  cost: 500,
  waitsFor,
  async answer(viewer, args, models): Promise<AccountAmount[]> {
    const { permitted: permittedArgs, book } = await openBook(viewer, args, models);
    const { periodStartsAt, periodEndsAt } = permittedArgs;
    const openingAt = periodStartsAt ?? earliest(book.yearAt(book.now).startsAt, periodEndsAt ?? book.now);
    // `balancesCounting` adds up all postings before a moment. `balancesOfYear` then moves the income and expenses of
    // earlier years into the account for earlier results.
    const beforeYear = await book.queries.balancesCounting(book.yearAt(openingAt).startsAt);
    const beforePeriod = await book.queries.balancesCounting(openingAt);
    const balances = balancesOfYear(beforeYear, beforePeriod);
    return [...balances].map(([account, minor]) => describeAccount(book, account, money(minor, book.currency)));
  },
});

/** @throws Fault FORBIDDEN */
export const accountNumbers = defineField('Query', 'accountNumbers', {
  description: 'The number of each group of accounts in a book’s journal.',
  type: [accountNumberShape],
  args: BookArgs,
  waitsFor,
  async answer(viewer, args, models) {
    const { book } = await openBook(viewer, args, models);
    return accountGroups.map((group) => ({ group, number: accountNumber(book, group) }));
  },
});

/** @throws Fault FORBIDDEN */
export const categories = defineField('Query', 'categories', {
  description: 'The categories of a book’s own income and expenses: the standard ones, and then those that it added.',
  type: [defineDocument('Category', 'A category of a book’s own income or expenses.', categoryFields)],
  args: BookArgs,
  waitsFor: [],
  async answer(viewer, { book }, models) {
    await withinPermit(viewer, { book: book ?? null });
    const { state } = await models.load<YearsState>(financialYearsStream(viewer.association, book ?? associationBook));
    const { categories: ownCategories = {} } = state;
    const categoryAccounts = uniq([...standardCategories.keys(), ...Object.keys(ownCategories)]);
    return categoryAccounts.map((account) => ({ account, ...ownCategories[account] }));
  },
});

const bankAccountShape = defineDocument('BankAccount', 'A bank account of a book.', {
  ...bankAccountFields,
  name: optional(bankAccountFields.name, 'What the book calls it. Null for the main account until it gets a name.'),
});

/** @throws Fault FORBIDDEN */
export const bankAccounts = defineField('Query', 'bankAccounts', {
  description: 'The main bank account of a book, and then those that it added. `trialBalance` has their balances.',
  type: [bankAccountShape],
  args: BookArgs,
  waitsFor: [],
  async answer(viewer, { book }, models) {
    await withinPermit(viewer, { book: book ?? null });
    return listBankAccounts(book, models);
  },
});
