// Builds the annual statement of a book, and the figures that a second person checks before approving a closing. A
// "cut" selects the entries whose accounting date is before the cut's `until`. The figures of a year are computed from
// two cuts, one at its start (`opening`) and one at its end (`closing`). For a closed year, a cut also leaves out the
// entries that were recorded after the year was closed. Apart from cuts, a "closing" is the record that closed a year.
import { momentBefore, buildSections, type FinancialYear } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { type Instant, money } from '@jointly/kernel';
import {
  annualStatementShape,
  choosePreviousCuts,
  cutsOfClosing,
  cutsOfYear,
  facts,
  history,
  loadBalancesBetween,
  readLinesOfBook,
  readStatementFigures,
  separateDebtsFromCredits,
  type AnnualStatement,
  type CashCount,
  type Closing,
  type ProposedClosing,
} from '@jointly/read-models';
import { forbidden, notFound } from '../../core/http/fault';
import { defineField } from '../../core/fields/define-field';
import type { Viewer } from '../../core/rights/viewer';
import { backingField, readBacking } from '../accounts/saving-backing';
import { openBook, isYearWithin, describeAccount, describeYear, waitsFor, yearEndingAt, type Book } from './book-years';
import { readSigners, withNames, nameBankBalances } from './statement-names';
import { AnnualStatementArgs } from './year.args';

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

/** Statements that were closed with an earlier version of the results were signed without the backing of savings. */
const firstVersionWithBacking = 7;

async function readBackingOfYear(book: Book, year: FinancialYear, closing: Closing | null, models: ReadModels) {
  if (closing && (closing.resultsVersion ?? 0) < firstVersionWithBacking) return null;
  const lines = await readLinesOfBook(book, { from: year.startsAt, until: year.endsAt }, closing, models.results);
  return readBacking(lines, models, closing?.closedAt);
}

interface WithBacking {
  readonly loadBacking: () => ReturnType<typeof readBackingOfYear>;
}

export const backingOfYear = defineField(annualStatementShape, 'savingBacking', {
  ...backingField,
  description: `${backingField.description} For a closed year, it is as of the closing, and null if Jointly 0.7 or earlier closed it. It is not among the signed figures.`,
  resolve: (statement: WithBacking) => statement.loadBacking(),
});

/** @throws Fault FORBIDDEN, BAD_USER_INPUT, NOT_FOUND */
export const annualStatement = defineField('Query', 'annualStatement', {
  description: 'The statement of a financial year, with the year before beside it.',
  type: annualStatementShape,
  args: AnnualStatementArgs,
  cost: 2_000,
  waitsFor: [...waitsFor, facts, history],
  async answer(viewer, args, models): Promise<AnnualStatement & WithBacking> {
    const { period, book, closing, year } = await requireYear(viewer, args, models);
    const cuts = closing ? cutsOfClosing(closing) : cutsOfYear(year, book.years);
    const previousCuts = choosePreviousCuts(book, cuts, period.periodStartsAt);
    const { balances, figures } = await readStatementFigures(book, { cuts, previousCuts, closing }, models);
    // A closing that still waits for approval has a cash count too.
    const proposedClosing = book.years.proposed?.endsAt === year.endsAt ? book.years.proposed : null;
    const closingWithCount = closing ?? proposedClosing;
    const accounts = [...balances].map(([account, minor]) =>
      describeAccount(book, account, money(minor, book.currency)),
    );
    return {
      year: describeYear(book, year),
      closing,
      cashCount: closingWithCount && (await compareCashCount(book, closingWithCount)),
      ...figures,
      ...(await withNames(figures, book.id, closing, models)),
      ...(await readSigners(closing, models)),
      lateEntryCount: await book.queries.countLate(cuts),
      accounts,
      bankBalances: await nameBankBalances(accounts, book.id, closing, models),
      loadBacking: () => readBackingOfYear(book, year, closing, models),
    };
  },
});
