// Reads the amount of a line, with its direction if the line shows one.
import { namesMeasure, type Cell } from '@jointly/tables';
import { zip } from 'es-toolkit';
import type { Books, Direction } from '../list';
import type { Figure } from './cells';
import { isBlank } from './columns';
import { findCurrency } from './currency';
import { directionInCell, directionInSentence } from './sides';

/** The cells of a line that may have its amount or its direction. A column that the table lacks is empty. */
type AmountCells = Readonly<Record<'amount' | 'in' | 'out' | 'side', Cell>>;

/** How a table writes its amounts. */
export interface AmountFormat {
  readonly books: Books;
  readonly readFigure: (cell: Cell) => Figure | undefined;
  /** Whether the column of money out has amounts without a minus. */
  readonly hasPlainOut: boolean;
}

interface Amount {
  readonly value: string;
  readonly isNegative: boolean;
  readonly direction: Direction | undefined;
  /** Only a foreign one. */
  readonly currency: string | undefined;
}

const amountColumns = ['amount', 'in', 'out'] as const;

/** Undefined if the line has no amount, or only zeros. */
export function readAmount(cells: AmountCells, format: AmountFormat): Amount | 'UNCLEAR' | undefined {
  const found = findOnlyFigure(cells, format);
  if (found === undefined || found === 'UNCLEAR') return found;
  const { column, figure } = found;
  const { unit } = splitWords(figure);
  const isOwnCurrency = namesMeasure(unit, { currency: format.books.currency });
  const currency = isOwnCurrency ? undefined : findCurrency(unit);
  if (!isOwnCurrency && !currency) return 'UNCLEAR';
  const direction =
    column === 'amount' ? directionByWords(figure, String(cells.side)) : directionByColumn(figure, column, format);
  return { value: figure.value, isNegative: figure.isNegative, direction, currency };
}

/** The one figure of the line that is not zero, with its column. */
function findOnlyFigure(cells: AmountCells, { readFigure, books }: AmountFormat) {
  const columns = amountColumns.filter((column) => !isBlank(cells[column]));
  const figures = columns.map((column) => readFigure(cells[column]));
  if (!figures.every((figure) => figure !== undefined)) return 'UNCLEAR';
  const [found, another] = zip(columns, figures).filter(([, { value }]) => Number(value) !== 0);
  if (!found) return undefined;
  const [column, figure] = found;
  const decimals = figure.value.split('.')[1]?.length ?? 0;
  return another || decimals > books.decimals ? 'UNCLEAR' : { column, figure };
}

/** The last word beside a figure may be a mark for its direction, as in "250 ETB CR". The rest is its unit. */
function splitWords({ words }: Figure): { readonly unit: string; readonly mark: Direction | undefined } {
  const mark = directionInCell(words.replace(/^.*\s/, ''));
  return { unit: mark ? words.replace(/\S+$/, '') : words, mark };
}

/** For a table with one column of amounts. `side` is the line's text in the column for the direction. */
function directionByWords(figure: Figure, side: string): Direction | undefined {
  const written = directionInCell(side) ?? splitWords(figure).mark ?? directionInSentence(side);
  return written ?? (figure.isNegative ? 'OUT' : undefined);
}

/** For a table with one column for money in and one for money out. */
function directionByColumn(figure: Figure, column: 'in' | 'out', { hasPlainOut }: AmountFormat): Direction {
  // "4.50Dr" went out, whichever column it is in.
  const { mark } = splitWords(figure);
  if (mark && /\p{L}/u.test(figure.words)) return mark;
  // A minus means that a payment was taken back, unless the bank writes one before all money out.
  if (column === 'in') return figure.isNegative ? 'OUT' : 'IN';
  return figure.isNegative && hasPlainOut ? 'IN' : 'OUT';
}
