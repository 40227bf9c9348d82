// Writes the cells of a table for people, and for a spreadsheet. A cell is empty, a text, a count, an amount such as `{
// amount: '12.50' }`, or a day such as `{ day: '2026-03-31' }`.
import { memoize } from 'es-toolkit';
import type { FigureTable } from '@jointly/audit';
import { writeCsvRow, type SheetCell } from '@jointly/tables';

/** Undefined unless the cell is a count or an amount. */
export function readNumber(cell: SheetCell): number | undefined {
  if (typeof cell === 'number') return cell;
  return typeof cell === 'object' && cell && 'amount' in cell ? Number(cell.amount) : undefined;
}

export const readDay = (cell: SheetCell): string | undefined =>
  typeof cell === 'object' && cell && 'day' in cell ? cell.day : undefined;

const findNumberFormat = memoize((locale: string) =>
  memoize((digits: number) => new Intl.NumberFormat(locale, { minimumFractionDigits: digits })),
);

/** An amount keeps all its decimals. A day stays as it is in the notes and the saved tables: year, month, day. */
export function formatCell(cell: SheetCell, locale: string): string {
  if (typeof cell === 'number') return findNumberFormat(locale)(0).format(cell);
  if (typeof cell !== 'object' || !cell) return cell ?? '';
  if ('day' in cell) return cell.day;
  const digits = cell.amount.split('.')[1]?.length ?? 0;
  return findNumberFormat(locale)(digits).format(Number(cell.amount));
}

/** @param entriesLabel the heading of a last column with the numbers of entries, if the table has any */
export function toCsvFile({ columns, rows }: FigureTable, locale: string, entriesLabel: string | undefined): Blob {
  const decimalMark = new Intl.NumberFormat(locale, { numberingSystem: 'latn' }).format(0.5).charAt(1);
  const sheet = entriesLabel
    ? [
        [...columns, entriesLabel],
        ...rows.map(({ cells, entries = [] }) => [...cells, entries.map(withHashSign).join(' ')]),
      ]
    : [columns, ...rows.map(({ cells }) => cells)];
  // Without the byte order mark, Excel misreads accents.
  return new Blob(['\uFEFF', ...sheet.map((row) => writeCsvRow(row, decimalMark))], { type: 'text/csv' });
}

/** Writes the number of an entry as "#12". A spreadsheet in French would read the entries "12 345" as one number. */
const withHashSign = (sequence: number): string => `#${sequence}`;
