// Reads the bookings of a bank's list that is a table.
import { ifSet } from '@jointly/kernel';
import { wordsOf, type Cell } from '@jointly/tables';
import type { Answers, Books, UncheckedList, Unread } from '../list';
import { dayReader, figureReader } from './cells';
import { findClosingBalance } from './closing-balance';
import { findColumns, type Line } from './columns';
import { findCurrency, findCurrencyInTitle } from './currency';
import { withDirections, type Step } from './directions';
import { languageOfHeadings } from './headings';
import { findTable } from './layout';
import { readLine, type TableFormat } from './line';

type Rows = readonly (readonly Cell[])[];

/**
 * Finds out how the table writes days and amounts, and then reads its lines. The headings, if any, may be below a title.
 * @param rowsAbove the rows of the list before this table
 */
export function readOneTable(rows: Rows, books: Books, answers: Answers, rowsAbove: Rows): UncheckedList {
  const { heading, headed, lines } = findTable(rows, answers.columns);
  const columns = findColumns(headed, lines, books.currency);
  if (!columns) return { rows: [], unread: lines.map((line) => toUnread(line, 'NO_DAY')) };
  const title = heading.row > 0 ? [...rowsAbove, ...rows.slice(0, heading.row - 1)].flat().join(' \n ') : '';
  const language = languageOfHeadings(heading.cells.map((cell) => wordsOf(String(cell))));
  const moneyColumns = [columns.amount, columns.in, columns.out, columns.balance].filter((one) => one !== undefined);
  const cellsBelow = (some: readonly number[]) => lines.flatMap(({ cells }) => some.map((one) => cells[one] ?? ''));
  const readFigure = figureReader(cellsBelow(moneyColumns), books.decimals, language, answers.decimalMark);
  const paidOut = columns.out === undefined ? [] : cellsBelow([columns.out]).map(readFigure);
  return readLines(lines, {
    columns,
    books,
    currency: findCurrency(moneyColumns.map((column) => heading.cells[column]).join(' ')) ?? findCurrencyInTitle(title),
    readDay: dayReader(cellsBelow([columns.day]), title, answers.dayOrder),
    readFigure,
    hasPlainOut: paidOut.some((figure) => figure && !figure.isNegative && Number(figure.value) > 0),
  });
}

/** Reads all lines, joins texts that continue in the next line, and adds the directions. */
function readLines(lines: readonly Line[], format: TableFormat): UncheckedList {
  const steps: Step[] = [];
  const unread: Unread[] = [];
  for (const line of lines) {
    const content = readLine(line, format);
    if (content === undefined) continue;
    const last = steps.at(-1);
    if (typeof content === 'string') unread.push(toUnread(line, content));
    else if (!('moreText' in content)) steps.push(content);
    else if (last && 'day' in last) steps.splice(-1, 1, { ...last, text: `${last.text} ${content.moreText}` });
  }
  const rows = withDirections(steps);
  const closing = findClosingBalance(steps, rows);
  return { rows, unread, ...ifSet({ closing }) };
}

const toUnread = ({ row, cells }: Line, reason: Unread['reason']): Unread => ({
  row,
  text: cells.filter((cell) => cell !== '').join(' '),
  reason,
});
