// Finds out what one line of a table is: a booking, a balance, more text for the line above, or nothing.
import type { Cell } from '@jointly/tables';
import type { Unread } from '../list';
import { readAmount, type AmountFormat } from './amount';
import { isBalance, isCompleted, isIgnorable, isNotCompleted, isTotal } from './beside-bookings';
import type { Columns, Line } from './columns';
import { findCurrency } from './currency';
import type { Step } from './directions';
import { directionInCell } from './sides';

/** What was found out from the whole table, and is needed to read each line. */
export interface TableFormat extends AmountFormat {
  readonly columns: Columns;
  /** The currency of the whole list, if it names one. */
  readonly currency: string | undefined;
  readonly readDay: (cell: Cell) => string | undefined;
}

/** A long text continues in the next line, which has neither a day nor an amount. */
type Continuation = { readonly moreText: string };

/** Returns the reason if the line can't be read, and undefined for a line to ignore. */
export function readLine(line: Line, format: TableFormat): Step | Continuation | Unread['reason'] | undefined {
  const { columns, books } = format;
  const cell = (column: number | undefined): Cell => (column === undefined ? '' : (line.cells[column] ?? ''));
  const text = columns.text.map(cell).join(' ').replace(/\s+/g, ' ').trim();
  const day = format.readDay(cell(columns.day));
  const amount = readAmount(
    { amount: cell(columns.amount), in: cell(columns.in), out: cell(columns.out), side: cell(columns.side) },
    format,
  );
  if (amount === 'UNCLEAR') return 'NO_AMOUNT';
  const balance = readBalance(cell(columns.balance), format);
  if (!amount && isIgnorable(day, text, cell(columns.balance))) return balance;
  if (!amount) return day ? 'NO_AMOUNT' : { moreText: text };
  if (isTotal(text) && !day) return undefined;
  if (isBalance(text)) return balance;
  if (!day) return 'NO_DAY';
  const status = String(cell(columns.status));
  if (isNotCompleted(status)) return 'NOT_COMPLETED';
  if (status !== '' && !isCompleted(status)) return 'UNKNOWN_STATUS';
  const currency = findCurrency(String(cell(columns.currency))) ?? amount.currency ?? format.currency;
  const reference = String(cell(columns.reference)).trim();
  return {
    row: line.row,
    day,
    amount: amount.value,
    direction: amount.direction,
    isNegative: amount.isNegative,
    text,
    ...(currency && currency !== books.currency && { currency }),
    ...(reference && { reference }),
    ...balance,
  };
}

function readBalance(cell: Cell, { readFigure }: TableFormat): { readonly balance: number } | undefined {
  const figure = readFigure(cell);
  if (!figure) return undefined;
  // "120.00 DR" is an overdraft.
  const isOverdraft = figure.isNegative || directionInCell(figure.words) === 'OUT';
  return { balance: Number(figure.value) * (isOverdraft ? -1 : 1) };
}
