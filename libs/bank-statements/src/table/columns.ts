// Finds out what each column of a bank's list contains.
import { uniq } from 'es-toolkit';
import { namesMeasure, type Cell, withPlainDigits, writtenDay, writtenFigure } from '@jointly/tables';
import type { Role } from './headings';
import { AmbiguousList } from '../list';
import { balanceFits } from './balance';
import { isStatus } from './beside-bookings';
import { findCurrency } from './currency';
import { directionInCell } from './sides';

/** A row of the table, with its number in the list. */
export type Line = { readonly row: number; readonly cells: readonly Cell[] };

/**
 * The index of the column for each part of a booking. Amounts are in one column, or in one for money in and one for
 * money out.
 */
export interface Columns {
  /** The booking date. */
  readonly day: number;
  readonly amount?: number | undefined;
  readonly in?: number | undefined;
  readonly out?: number | undefined;
  /** The direction in words, such as "credit" or "DR". */
  readonly side?: number | undefined;
  readonly balance?: number | undefined;
  readonly currency?: number | undefined;
  readonly status?: number | undefined;
  readonly reference?: number | undefined;
  readonly text: readonly number[];
}

/** The columns with a heading, by what the heading says. */
type Headed = Readonly<Partial<Record<Role, readonly number[]>>>;

/**
 * Uses the headings if the cells below fit them, and otherwise the content of the cells.
 * @throws AmbiguousList
 */
export function findColumns(headed: Headed, lines: readonly Line[], currency: string): Columns | undefined {
  const columnsWith = columnFinder(lines);
  const { side = [], status = [], currency: currencies = [], other = [], text = [] } = headed;
  const isUnknown = (column: number): boolean => !Object.values(headed).some((columns) => columns.includes(column));
  const days = columnsWith(isDay);
  const amounts = columnsWith((cell) => isAmount(cell, currency)).filter((column) => !days.includes(column));
  const day = dayColumn(
    headed,
    days.filter((column) => !other.includes(column)),
    lines,
  );
  const money = day === undefined ? undefined : moneyColumns(headed, amounts, lines);
  if (day === undefined || !money) return undefined;
  const statusColumn = status[0] ?? columnsWith((cell) => isStatus(String(cell))).find(isUnknown);
  const used = new Set([...days, ...Object.values(money), ...side, ...currencies, ...status, statusColumn]);
  const isFree = (column: number): boolean => !used.has(column);
  // Words below an unknown heading may name the payer.
  const words = columnsWith((cell) => /\p{L}/u.test(String(cell))).filter((column) => !amounts.includes(column));
  const unknownSide = columnsWith(isSide).find((column) => isFree(column) && !other.includes(column));
  const unnamed = words.filter(
    (column) => (isUnknown(column) && column !== unknownSide) || (!headed.text && !other.includes(column)),
  );
  return {
    day,
    ...money,
    text: uniq([...text, ...unnamed]).filter(isFree),
    side: side.find((column) => !amounts.includes(column)) ?? unknownSide,
    currency: currencies[0],
    status: statusColumn,
    reference: headed.reference?.[0],
  };
}

/** @throws AmbiguousList if the headings do not say which of two different days is that of the booking */
function dayColumn(headed: Headed, days: readonly number[], lines: readonly Line[]): number | undefined {
  const named = firstAmong(headed.bookingDay, days) ?? firstAmong(headed.day, days);
  const [first, second] = days.filter((column) => !headed.valueDay?.includes(column));
  if (named !== undefined || second === undefined || Object.keys(headed).length === 0) return named ?? first ?? days[0];
  const dayIn = (cell: Cell = '') => JSON.stringify(writtenDay(String(cell)));
  const differing = lines.find(({ cells }) => dayIn(cells[first!]) !== dayIn(cells[second]));
  if (differing) throw new AmbiguousList('COLUMNS', `${differing.cells[first!]} / ${differing.cells[second]}`);
  return first;
}

/** Banks write a dash or a zero in the column that a payment is not in. */
export const isBlank = (cell: Cell = ''): boolean => /^[-–—]?$/.test(String(cell));
const isBlankOrZero = (cell: Cell = ''): boolean => !/[1-9]/.test(withPlainDigits(String(cell)));

/** Returns a function that finds the columns in which most cells meet a condition. */
function columnFinder(lines: readonly Line[]) {
  // Titles, totals and notes between the bookings have no day.
  const bookings = lines.filter(({ cells }) => cells.some(isDay)).slice(0, 1_000);
  const width = Math.max(0, ...bookings.map(({ cells }) => cells.length));
  return (test: (cell: Cell) => boolean): number[] =>
    Array.from({ length: width }, (_, column) => column).filter((column) => {
      const cells = bookings.map((line) => line.cells[column] ?? '').filter((cell) => !isBlank(cell) || test(cell));
      return cells.length > 0 && cells.filter(test).length >= cells.length * 0.6;
    });
}

const firstAmong = (columns: readonly number[] | undefined, among: readonly number[]): number | undefined =>
  columns?.find((column) => among.includes(column));

function moneyColumns(headed: Headed, amounts: readonly number[], lines: readonly Line[]) {
  const [credit, debit, balance] = [headed.in, headed.out, headed.balance].map((columns) =>
    firstAmong(columns, amounts),
  );
  const withoutHeading = amounts.filter((column) => !Object.values(headed).some((columns) => columns.includes(column)));
  const known = credit ?? debit;
  if (known !== undefined) {
    // If only one heading is known, the other direction is in the column beside it that is filled in the other rows.
    const opposite = withoutHeading.find(
      (column) =>
        Math.abs(column - known) === 1 &&
        lines.every(({ cells }) => !cells.some(isDay) || isBlankOrZero(cells[column]) || isBlankOrZero(cells[known])),
    );
    return { in: credit ?? opposite, out: debit ?? opposite, balance };
  }
  // Headings such as "Value" or "Debit credit" can also stand above the amounts.
  const amount = firstAmong(
    [headed.amount, headed.valueDay, headed.side].flatMap((columns) => columns ?? []),
    amounts,
  );
  if (amount !== undefined) return { amount, balance };
  return guessMoneyColumns(withoutHeading, balance, lines);
}

const isDay = (cell: Cell): boolean => typeof cell === 'string' && writtenDay(cell) !== undefined;
const isSide = (cell: Cell): boolean => directionInCell(String(cell)) !== undefined;

/** A figure with nothing beside it but a currency or "CR". So "MEMBER 12" is not an amount. */
function isAmount(cell: Cell, currency: string): boolean {
  if (typeof cell === 'number') return true;
  // Only the number of a transaction or an account is that long.
  if (/^\d{14}/.test(cell)) return false;
  const words = writtenFigure(cell)?.words;
  if (words === undefined) return false;
  return namesMeasure(words, { currency }) || findCurrency(words) !== undefined || directionInCell(words) !== undefined;
}

/** For lists without headings: the only column with figures, or the one that fits a running balance. */
function guessMoneyColumns(figures: readonly number[], balance: number | undefined, lines: readonly Line[]) {
  const candidates = figures.filter((column) => column !== balance);
  if (candidates.length === 0) return undefined;
  if (candidates.length === 1) return { amount: candidates[0], balance };
  const balances = balance === undefined ? candidates : [balance];
  const pairs = balances.flatMap((balanceColumn) =>
    candidates.filter((column) => column !== balanceColumn).map((amount) => ({ amount, balance: balanceColumn })),
  );
  const fitting = pairs.filter((pair) =>
    balanceFits(lines.map(({ cells }) => [cells[pair.amount] ?? '', cells[pair.balance] ?? ''])),
  );
  if (fitting.length === 1) return fitting[0];
  const [money, another] = candidates.filter((column) => lines.some(({ cells }) => isMoney(cells[column] ?? '')));
  if (money !== undefined && another === undefined) return { amount: money, balance };
  throw new AmbiguousList('COLUMNS', candidates.map((column) => String(lines[0]?.cells[column] ?? '')).join(' / '));
}

/** Amounts have decimals or a currency. Account numbers have neither. */
const isMoney = (cell: Cell): boolean => typeof cell === 'string' && /[.,]\d{2,3}\D*$|\p{Sc}|[A-Z]{3}/u.test(cell);
