import { sectionsOf, type Cell } from '@jointly/tables';
import { pickClosingBalance } from './closing-balance';
import { bankHeadings } from './headings';
import type { Answers, PlacedRow, UncheckedList, Unread, Books } from '../list';
import { readOneTable } from './table';

/**
 * The payments on a list, which may have several tables, such as one for each month, with headings of their own.
 * @param answers what a person said about the list, such as whether its dates begin with the day or the month
 */
export function readTables(rows: readonly (readonly Cell[])[], books: Books, answers: Answers): UncheckedList {
  const lists = sectionsOf(rows, bankHeadings).map(({ rows: tableRows, start }, index) => {
    const rowsAbove = rows.slice(0, start);
    const list = readOneTable(tableRows, books, index === 0 ? answers : { ...answers, columns: [] }, rowsAbove);
    const withRowInList = <Of extends PlacedRow | Unread>(one: Of): Of => ({ ...one, row: one.row + start });
    return { ...list, rows: list.rows.map(withRowInList), unread: list.unread.map(withRowInList) };
  });
  // A table without payments is a summary.
  const filled = lists.filter((list) => list.rows.length > 0);
  const read = filled.length > 0 ? filled : lists;
  const closings = read.flatMap(({ closing }) => closing ?? []);
  return {
    rows: read.flatMap((list) => list.rows),
    unread: read.flatMap(({ unread }) => unread),
    ...(closings.length === read.length && pickClosingBalance(closings)),
  };
}
