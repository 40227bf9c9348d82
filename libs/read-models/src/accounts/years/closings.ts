// Stores the closings of each book's financial years. A closed year never changes. So a posting that is dated in a
// closed year counts on the first day after the closed years, and returns to its own date if its year is reopened.
import { oldestResultsFormulaVersion } from '@jointly/indicators';
import { associationBook, type YearEvent } from '@jointly/domain';
import { latest, orThrow, type Instant } from '@jointly/kernel';
import { withChange, type Change, type RecordedOfType } from '@jointly/projections';
import { dataWithSealPlaces, documentsUnchanged, type FoldsInto } from '../../documents';
import { accountingDay } from '../days';
import { addToTotals } from '../month-totals';
import type { AccountTables } from '../tables';
import type { BookYears, Closing } from './documents';
import type { ItemDocument } from '../documents';

export const noYears: BookYears = { book: null, closings: [], proposed: null, waiting: null, numbers: {} };

const isStanding = ({ reopenedAt }: Closing): boolean => reopenedAt === null;

/** The closings that were not reopened. Their years follow each other without gaps. */
export const standingClosings = ({ closings }: BookYears): Closing[] => closings.filter(isStanding);

/** An event in a book. Without `book`, it is the association's own. */
interface BookEvent {
  readonly data: { readonly book?: string };
}

/**
 * Returns the accounting date (`datedAt`) for a posting. A date in a closed year moves to the first open day.
 * `belongsAt` is then the original date, and is otherwise null.
 */
export function moveToOpenYear(date: Instant, { data }: BookEvent, { years }: AccountTables) {
  const lastClosing = years.get(data.book ?? associationBook)?.closings.findLast(isStanding);
  const openFrom = lastClosing?.endsAt ?? date;
  return { datedAt: latest(date, openFrom), belongsAt: date < openFrom ? date : null };
}

export const getOwnDate = ({ correctedDate, belongsAt, datedAt }: ItemDocument): Instant =>
  correctedDate ?? belongsAt ?? datedAt;

/** Gives an item of an open year its own date, or else the first open day. */
export function moveItemToOwnDate(itemId: string, event: BookEvent, tables: AccountTables): void {
  const item = tables.items.getOrThrow(itemId);
  const isInClosedYear = moveToOpenYear(item.datedAt, event, tables).belongsAt !== null;
  if (isInClosedYear) return;
  const dates = moveToOpenYear(getOwnDate(item), event, tables);
  tables.items.update(itemId, dates);
  if (tables.outflows.get(itemId)) tables.outflows.update(itemId, { datedAt: dates.datedAt });
}

/** Moves late postings back when a year is reopened: to their own dates, or else to the first day that is open. */
function returnLatePostings(event: RecordedOfType<YearEvent, 'YearReopened'>, tables: AccountTables): void {
  const { data } = event;
  // Late postings were moved to the first moment after the year, so only rows with that date are looked at.
  const onFirstDay = { book: data.book ?? null, datedAt: data.yearEndsAt };
  const moveBack = <Row extends { readonly belongsAt: Instant | null }>(row: Row): Row =>
    row.belongsAt ? { ...row, ...moveToOpenYear(row.belongsAt, event, tables) } : row;
  tables.openChanges.amend(onFirstDay, moveBack);
  tables.entries.amend(onFirstDay, (row) => {
    const entry = moveBack(row);
    moveItemToOwnDate(row.itemId, event, tables);
    const movedEntry = { ...entry, day: accountingDay(entry.datedAt, tables) };
    addToTotals(row, tables, -1);
    addToTotals(movedEntry, tables);
    return movedEntry;
  });
}

function changeYears({ data }: BookEvent, { years }: AccountTables, update: Change<BookYears>): void {
  const id = data.book ?? associationBook;
  const bookYears = years.get(id) ?? { ...noYears, book: data.book ?? null };
  years.put(id, withChange(bookYears, update));
}

export const yearFolds: FoldsInto<AccountTables, YearEvent> = {
  YearClosingProposed: (event, tables) => {
    const { yearChangeId, yearStartsAt: startsAt, yearEndsAt: endsAt, cashCounted, countedAt } = event.data;
    const { note = null, evidence = null } = dataWithSealPlaces(event);
    const proposedById = event.metadata.actor;
    const proposed = { yearChangeId, startsAt, endsAt, proposedById, cashCounted, countedAt, note, evidence };
    changeYears(event, tables, { proposed, waiting: { yearChangeId, endsAt } });
  },
  YearClosed: (event, tables) =>
    changeYears(event, tables, (bookYears) => {
      const { sequence, recordedAt: closedAt, metadata, data } = event;
      const previousSequence = standingClosings(bookYears).at(-1)?.sequence ?? null;
      const approval = { sequence, previousSequence, closedAt, approvedById: metadata.actor, reopenedAt: null };
      const layout = {
        isGross: data.isGross === true,
        showsResults: data.showsResults === true,
        resultsVersion: data.resultsVersion ?? oldestResultsFormulaVersion,
      };
      const proposal = orThrow(bookYears.proposed, 'the proposal to close the year');
      const closing = { ...proposal, ...approval, number: data.statementNumber, ...layout };
      return { closings: [...bookYears.closings, closing], proposed: null, waiting: null };
    }),
  YearReopeningProposed: (event, tables) =>
    changeYears(event, tables, { waiting: { yearChangeId: event.data.yearChangeId, endsAt: event.data.yearEndsAt } }),
  YearReopened: (event, tables) => {
    changeYears(event, tables, (bookYears) => {
      const lastClosing = standingClosings(bookYears).at(-1);
      const closings = bookYears.closings.map((closing) =>
        closing === lastClosing ? { ...closing, reopenedAt: event.recordedAt } : closing,
      );
      return { closings, waiting: null };
    });
    returnLatePostings(event, tables);
  },
  YearChangeRejected: (event, tables) => changeYears(event, tables, { proposed: null, waiting: null }),
  BankAccountSet: documentsUnchanged,
  CategorySet: documentsUnchanged,
  AccountNumbersSet: (event, tables) => {
    const newNumbers = Object.fromEntries(event.data.numbers.map(({ group, number }) => [group, number]));
    changeYears(event, tables, ({ numbers }) => ({ numbers: { ...numbers, ...newNumbers } }));
  },
};
