// The annual statement of a book, and the figures by which a second person judges a closing. A year's figures lie
// between two cuts, `opening` and `closing`. A cut selects the entries with an accounting date before its `until` and,
// for a closed year, only those that were recorded by the time of the closing.
import { balancesOfYear, type AccountClass, type Balances } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { money, subtractMoney } from '@jointly/kernel';
import {
  annualStatementShape,
  cutsBefore,
  cutsOfClosing,
  cutsOfYear,
  facts,
  history,
  buildSection,
  withDebtsApart,
  type AnnualStatement,
  type CashCount,
  type Closing,
  type ProposedClosing,
  type YearCuts,
} from '@jointly/read-models';
import { forbidden, notFound } from '../../core/http/fault';
import { defineField } from '../../core/fields/define-field';
import type { Viewer } from '../../core/rights/viewer';
import { openBook, isYearWithin, describeAccount, describeYear, waitsFor, yearEndingAt, type Book } from './book-years';
import { readSavedInYear } from './saved-in-year';
import { readSigners, withNames } from './statement-names';
import { AnnualStatementArgs } from './year.args';

export const loadBalancesBetween = async ({ queries }: Book, { opening, closing }: YearCuts): Promise<Balances> =>
  balancesOfYear(await queries.balances(opening), await queries.balances(closing));

/** The balance sheet shows what parties owe apart from what they are owed, without setting them off. */
const withoutSetOff = async ({ queries }: Book, balances: Balances, { closing }: YearCuts) =>
  withDebtsApart(balances, await queries.debtsApart(closing));

export function buildSections({ currency }: Book, balances: Balances, before: Balances = new Map()) {
  const buildSectionOfClass = (accountClass: AccountClass) => buildSection(accountClass, balances, before, currency);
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

/** The statement of the present year, without the year before. */
export async function presentSections(book: Book) {
  const cuts = cutsOfYear(book.yearAt(book.now), book.years);
  const balances = await loadBalancesBetween(book, cuts);
  return buildSections(book, await withoutSetOff(book, balances, cuts));
}

/** Compares a count with the books. Those of a closed year are the books at its closing. */
export async function compareCashCount(book: Book, closing: ProposedClosing & Partial<Closing>): Promise<CashCount> {
  const { countedAt, cashCounted: counted, proposedById: countedById, note, evidence } = closing;
  const inBooks = money(await book.queries.cashAtCount(closing, book.rule.timeZone), book.currency);
  const difference = money(counted.minor - inBooks.minor, book.currency);
  return { countedAt, counted, inBooks, difference, countedById, note, evidence };
}

/** The year with the closing of this number, or else with the one that holds. @throws Fault FORBIDDEN, NOT_FOUND */
export async function requireYear(viewer: Viewer, args: AnnualStatementArgs, models: ReadModels) {
  const { permitted: period, book } = await openBook(viewer, args, models);
  const requestedYear = yearEndingAt(book, args.yearEndsAt);
  const isNumbered = typeof args.number === 'number';
  const closings = isNumbered ? book.years.closings.filter(({ number }) => number === args.number) : book.closed;
  const closing = closings.find(({ startsAt }) => startsAt === requestedYear.startsAt) ?? null;
  const year = closing ?? requestedYear;
  if (!isYearWithin(period, book, year)) throw forbidden('Your audit permit does not cover all of this year.');
  if (isNumbered && !closing) throw notFound('statement');
  return { period, book, closing, year };
}

/** @throws Fault FORBIDDEN, BAD_USER_INPUT, NOT_FOUND */
export const annualStatement = defineField('Query', 'annualStatement', {
  description: 'The statement of a financial year, with the year before beside it.',
  type: annualStatementShape,
  args: AnnualStatementArgs,
  cost: 2_000,
  waitsFor: [...waitsFor, facts, history],
  async answer(viewer, args, models): Promise<AnnualStatement> {
    const { period, book, closing, year } = await requireYear(viewer, args, models);
    const cuts = closing ? cutsOfClosing(closing) : cutsOfYear(year, book.years);
    const previousYear = cutsBefore(cuts, book.rule, book.years);
    // Of a year before the permit's period, only the balances at its end are shown, so both its cuts are that end.
    const isPreviousYearPermitted = isYearWithin(period, book, { ...year, startsAt: previousYear.opening.until });
    const previousCuts = {
      opening: isPreviousYearPermitted ? previousYear.opening : previousYear.closing,
      closing: previousYear.closing,
    };

    const balances = await loadBalancesBetween(book, cuts);
    const previousBalances = await withoutSetOff(book, await loadBalancesBetween(book, previousCuts), previousCuts);
    const sections = buildSections(book, await withoutSetOff(book, balances, cuts), previousBalances);
    // A closing that still waits for approval has a cash count too.
    const proposedClosing = book.years.proposed?.endsAt === year.endsAt ? book.years.proposed : null;
    const closingWithCount = closing ?? proposedClosing;
    return {
      year: describeYear(book, year),
      closing,
      cashCount: closingWithCount && (await compareCashCount(book, closingWithCount)),
      ...sections,
      ...(await withNames(sections, book.id, closing, models)),
      ...(await readSigners(closing, models)),
      ...(await readSavedInYear(book, { ...year, previousStartsAt: previousCuts.opening.until, closing }, models)),
      reducedByMediators: {
        amount: money(await book.queries.mediated(cuts), book.currency),
        previous: money(await book.queries.mediated(previousCuts), book.currency),
      },
      lateEntryCount: await book.queries.countLate(cuts),
      accounts: [...balances].map(([account, minor]) => describeAccount(book, account, money(minor, book.currency))),
    };
  },
});
