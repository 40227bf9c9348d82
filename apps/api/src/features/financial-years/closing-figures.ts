// Figures that are shown to the person who approves an entry or the closing of a year. They follow from other streams,
// so the proposal's own event does not contain them.
import { getAccountingDate, bookOfCommand, buildSections, listChanges, type FieldChange } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import type { RecordedEvent } from '@jointly/kernel';
import { cutsOfYear, loadBalancesBetween, standingClosings } from '@jointly/read-models';
import { toStoredBook } from '../accounts/book.args';
import { compareCashCount } from './annual-statement.fields';
import { readBook } from './book-years';

/**
 * Returns the figures for a waiting proposal. They have the form of changed fields without an earlier value.
 * @param event the event that opened the proposal
 */
export async function closingFigures(event: RecordedEvent, models: ReadModels): Promise<FieldChange[]> {
  if (event.type === 'ItemEntered') return firstOpenDay(event, models);
  return event.type === 'YearClosingProposed' ? totalsOfYear(event, models) : [];
}

/** Presents figures as changed fields that had no earlier value. */
function asNewFields(figures: Parameters<typeof listChanges>[1]): FieldChange[] {
  const noEarlierValues = {};
  const noSchemas = {};
  return listChanges(noEarlierValues, figures, noSchemas);
}

/** The day on which an entry will count, if its own year is closed. */
async function firstOpenDay(event: RecordedEvent, { accounts }: ReadModels): Promise<FieldChange[]> {
  const book = toStoredBook(bookOfCommand(event.data));
  const years = await accounts.yearsOfBook(book).years();
  const firstOpenAt = standingClosings(years).at(-1)?.endsAt;
  if (!firstOpenAt) return [];
  const isInClosedYear = getAccountingDate(event) < firstOpenAt;
  return isInClosedYear ? asNewFields({ firstOpenAt }) : [];
}

/** The year's totals and the cash in the books, as they are now. */
async function totalsOfYear(event: RecordedEvent, models: ReadModels): Promise<FieldChange[]> {
  const book = await readBook(bookOfCommand(event.data), models);
  const { proposed } = book.years;
  if (!proposed || proposed.yearChangeId !== event.data['yearChangeId']) return [];
  const { inBooks: cashInBooks, difference: cashDifference } = await compareCashCount(book, proposed);
  const balances = await loadBalancesBetween(book, cutsOfYear(proposed, book.years));
  const { income, expenses, surplus } = buildSections(book, balances);
  const totals = { yearIncome: income.total, yearExpenses: expenses.total, yearSurplus: surplus };
  return asNewFields({ cashInBooks, cashDifference, ...totals });
}
