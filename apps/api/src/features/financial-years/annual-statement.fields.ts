// Builds the annual statement of a book, and the figures that a second person checks before approving a closing. A
// "cut" selects the entries whose accounting date is before the cut's `until`. The figures of a year are computed from
// two cuts, one at its start (`opening`) and one at its end (`closing`). For a closed year, a cut also leaves out the
// entries that were recorded after the year was closed. Apart from cuts, a "closing" is the record that closed a year.
import { momentBefore, balancesOfYear, type AccountClass, type Balances } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { type Instant, money, subtractMoney } from '@jointly/kernel';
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

/** Splits the parties' balances, since the balance sheet shows their debts and their credits without netting them. */
const separateDebtsFromCredits = async ({ queries }: Book, balances: Balances, { closing }: YearCuts) =>
  withDebtsApart(balances, await queries.debtsApart(closing));

export function buildSections({ currency }: Book, balances: Balances, previousBalances: Balances = new Map()) {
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

/** The statement of the present year, or of the entries dated before `until` in their last year. */
export async function readSections(book: Book, until?: Instant) {
  const { opening, closing } = cutsOfYear(book.yearAt(until ? momentBefore(until) : book.now), book.years);
  const cuts = { opening, closing: { ...closing, until: until ?? closing.until } };
  const balances = await loadBalancesBetween(book, cuts);
  return buildSections(book, await separateDebtsFromCredits(book, balances, cuts));
}

/** Compares the counted cash with the cash in the books. For a closed year, later entries do not count. */
export async function compareCashCount(book: Book, closing: ProposedClosing & Partial<Closing>): Promise<CashCount> {
  const { countedAt, cashCounted: counted, proposedById: countedById, note, evidence } = closing;
  const inBooks = money(await book.queries.cashAtCount(closing, book.rule.timeZone), book.currency);
  const difference = money(counted.minor - inBooks.minor, book.currency);
  return { countedAt, counted, inBooks, difference, countedById, note, evidence };
}

/**
 * Returns the requested year with its book, its closing, and the `period` that the viewer may read. A year that was
 * reopened can have several closings. `args.number` chooses one. Without it, the closing in force is returned, or null.
 * @throws Fault FORBIDDEN, NOT_FOUND
 */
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
    // If an auditor's permit does not cover the previous year, only that year's final balances are shown. Both cuts are
    // then placed at the year's end, which makes its income and expenses zero.
    const isPreviousYearPermitted = isYearWithin(period, book, { ...year, startsAt: previousYear.opening.until });
    const previousCuts = {
      opening: isPreviousYearPermitted ? previousYear.opening : previousYear.closing,
      closing: previousYear.closing,
    };

    const balances = await loadBalancesBetween(book, cuts);
    const previousBalances = await loadBalancesBetween(book, previousCuts);
    const previousSplitBalances = await separateDebtsFromCredits(book, previousBalances, previousCuts);
    const splitBalances = await separateDebtsFromCredits(book, balances, cuts);
    const sections = buildSections(book, splitBalances, previousSplitBalances);
    // A closing that still waits for approval has a cash count too.
    const proposedClosing = book.years.proposed?.endsAt === year.endsAt ? book.years.proposed : null;
    const closingWithCount = closing ?? proposedClosing;
    const bothYears = { ...year, previousStartsAt: previousCuts.opening.until, closing };
    return {
      year: describeYear(book, year),
      closing,
      cashCount: closingWithCount && (await compareCashCount(book, closingWithCount)),
      ...sections,
      ...(await withNames(sections, book.id, closing, models)),
      ...(await readSigners(closing, models)),
      ...(await readSavedInYear(book, bothYears, models)),
      reducedByMediators: {
        amount: money(await book.queries.mediated(cuts), book.currency),
        previous: money(await book.queries.mediated(previousCuts), book.currency),
      },
      lateEntryCount: await book.queries.countLate(cuts),
      accounts: [...balances].map(([account, minor]) => describeAccount(book, account, money(minor, book.currency))),
    };
  },
});
