// Reads the bookings of a bank's list that is a table.
import { type Cell, namesMeasure, wordsOf } from '@jointly/tables';
import { ifSet } from '@jointly/kernel';
import { dayReader, figureReader, type Figure } from './cells';
import { isBalance, isCompleted, isTotal, isNotCompleted, isIgnorable } from './beside-bookings';
import { closingOfTable } from './closing-balance';
import { columnsOf, type Columns, type Line } from './columns';
import { languageOfHeadings } from './headings';
import { tableOf } from './layout';
import { withDirections, type ParsedRow, type Step } from './directions';
import { directionInSentence, directionInCell } from './sides';
import type { Answers, Direction, UncheckedList, Unread } from '../list';
import { currencyIn } from './currency-in';

type Cells = readonly Cell[];

/** The currency of an association's books. Amounts without a currency are in this one. */
export interface Books {
  readonly currency: string;
  readonly decimals: number;
}

/**
 * Reads the bookings of a table. The headings, if there are any, may be below a title.
 * @param title the rows above the table
 */
export function listOfTable(
  rows: readonly Cells[],
  books: Books,
  answers: Answers,
  title: readonly Cells[],
): UncheckedList {
  const { heading, headed, lines } = tableOf(rows, answers.columns);
  const columns = columnsOf(headed, lines, books.currency);
  if (!columns) return { rows: [], unread: lines.map((line) => unread(line, 'NO_DAY')) };
  const headings = heading.cells.map((cell) => wordsOf(String(cell)));
  const textAboveTable = heading.row > 0 ? [...title, ...rows.slice(0, heading.row - 1)].flat().join(' \n ') : '';
  const sumColumns = [columns.amount, columns.in, columns.out, columns.balance].filter(
    (column) => column !== undefined,
  );
  const cellsIn = (some: readonly number[]) => lines.flatMap(({ cells }) => some.map((column) => cells[column] ?? ''));
  const figure = figureReader(cellsIn(sumColumns), books.decimals, languageOfHeadings(headings), answers.decimalMark);
  const paidOut = columns.out === undefined ? [] : cellsIn([columns.out]).map(figure);
  return collected(lines, {
    columns,
    currency:
      currencyIn(sumColumns.map((column) => heading.cells[column]).join(' ')) ??
      // `true` marks the text as a title, in which a code counts only beside a word for "currency".
      currencyIn(textAboveTable, true),
    books,
    day: dayReader(cellsIn([columns.day]), textAboveTable, answers.dayOrder),
    figure,
    hasPlainOut: paidOut.some((found) => found && !found.isNegative && Number(found.value) > 0),
  });
}

interface Reader {
  readonly columns: Columns;
  /** The currency of the whole list, if it names one. */
  readonly currency: string | undefined;
  readonly books: Books;
  readonly day: (cell: Cell) => string | undefined;
  readonly figure: (cell: Cell) => Figure | undefined;
  /** Whether the column of money out has amounts without a minus. */
  readonly hasPlainOut: boolean;
}

const unread = ({ row, cells }: Line, reason: Unread['reason']): Unread => ({
  row,
  text: cells.filter((cell) => cell !== '').join(' '),
  reason,
});

/** Reads all lines, joins texts that continue in the next line, and adds the directions. */
function collected(lines: readonly Line[], reader: Reader): UncheckedList {
  const found: Step[] = [];
  const unreadLines: Unread[] = [];
  for (const line of lines) {
    const reading = readingOf(line, reader);
    const last = found.at(-1);
    if (typeof reading === 'string') unreadLines.push(unread(line, reading));
    else if (reading && !('more' in reading)) found.push(reading);
    // A long text continues in the next row, which has neither a day nor an amount.
    else if (reading && last && 'day' in last) found.splice(-1, 1, { ...last, text: `${last.text} ${reading.more}` });
  }
  const rows = withDirections(found);
  const closing = closingOfTable(found, rows);
  return { rows, unread: unreadLines, ...ifSet({ closing }) };
}

function balanceIn(cell: Cell, { figure }: Reader): number | undefined {
  const found = figure(cell);
  // "120.00 DR" is an overdraft.
  return found && Number(found.value) * (found.isNegative || directionInCell(found.words) === 'OUT' ? -1 : 1);
}

/** The content of a line without a booking: more text for the line above it, or only a balance. */
type OtherLine = { readonly more: string } | { readonly balance: number };

/** The booking or the other content of a line, the reason why it can't be read, or undefined for a line to ignore. */
function readingOf(line: Line, reader: Reader): ParsedRow | OtherLine | Unread['reason'] | undefined {
  const { columns, books } = reader;
  const cell = (column: number | undefined): Cell => (column === undefined ? '' : (line.cells[column] ?? ''));
  const text = columns.text.map(cell).join(' ').replace(/\s+/g, ' ').trim();
  const day = reader.day(cell(columns.day));
  const sum = sumOf(cell, reader);
  if (sum === 'UNCLEAR') return 'NO_AMOUNT';
  const balance = balanceIn(cell(columns.balance), reader);
  const balancePart = balance === undefined ? undefined : { balance };
  if (!sum) return isIgnorable(day, text, cell(columns.balance)) ? balancePart : day ? 'NO_AMOUNT' : { more: text };
  if (isTotal(text) && !day) return undefined;
  if (isBalance(text)) return balancePart;
  if (!day) return 'NO_DAY';
  const status = String(cell(columns.status));
  if (isNotCompleted(status)) return 'NOT_COMPLETED';
  if (status !== '' && !isCompleted(status)) return 'UNKNOWN_STATUS';
  const currency = currencyIn(String(cell(columns.currency))) ?? sum.currency ?? reader.currency;
  const reference = String(cell(columns.reference)).trim();
  return {
    row: line.row,
    day,
    amount: sum.value,
    direction: sum.direction,
    isNegative: sum.isNegative,
    text,
    ...(currency && currency !== books.currency && { currency }),
    ...(reference && { reference }),
    ...balancePart,
  };
}

interface Sum {
  readonly value: string;
  readonly direction?: Direction | undefined;
  readonly isNegative: boolean;
  readonly currency?: string | undefined;
}

/** The amount of a line, and the direction if the line shows it. */
function sumOf(
  cell: (column: number | undefined) => Cell,
  { columns, books, figure, hasPlainOut }: Reader,
): Sum | 'UNCLEAR' | undefined {
  const written = (
    [
      [columns.amount, undefined],
      [columns.in, 'IN'],
      [columns.out, 'OUT'],
    ] as const
  ).flatMap(([column, direction]) => {
    const content = cell(column);
    return content === '' || /^[-–—]$/.test(String(content)) ? [] : [{ direction, found: figure(content) }];
  });
  if (written.some(({ found }) => !found)) return 'UNCLEAR';
  const [amount, anotherAmount] = written.filter(({ found }) => Number(found!.value) !== 0);
  if (!amount) return undefined;
  if (anotherAmount || (amount.found!.value.split('.')[1]?.length ?? 0) > books.decimals) return 'UNCLEAR';
  const { value, isNegative, words } = amount.found!;
  // The last word beside the figure may be the direction, as in "250 ETB CR". The rest may only name a currency.
  const directionBeside = directionInCell(words.replace(/^.*\s/, ''));
  const rest = directionBeside ? words.replace(/\S+$/, '') : words;
  const isEmptyOrOwnCurrency = namesMeasure(rest, { currency: books.currency });
  const currency = isEmptyOrOwnCurrency ? undefined : currencyIn(rest);
  if (!currency && !isEmptyOrOwnCurrency) return 'UNCLEAR';
  const sideText = String(cell(columns.side));
  const side = directionInCell(sideText) ?? directionBeside ?? directionInSentence(sideText);
  // In a column for money in or out, a minus means that a payment was taken back. It means nothing if the bank writes one
  // before all money out.
  const isTakenBack = isNegative && (amount.direction === 'IN' || hasPlainOut);
  const columnDirection =
    amount.direction && isTakenBack ? ({ IN: 'OUT', OUT: 'IN' } as const)[amount.direction] : amount.direction;
  // "4.50Dr" went out, whichever column it is in.
  const marked = columnDirection && /\p{L}/u.test(words) ? directionBeside : undefined;
  const direction = marked ?? columnDirection ?? side ?? (isNegative ? 'OUT' : undefined);
  return { value, currency, direction, isNegative };
}
