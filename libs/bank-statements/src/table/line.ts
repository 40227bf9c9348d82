// Finds out what one line of a table is: a payment, a balance, more text for the line above, or nothing.
import { orThrow } from '@jointly/kernel';
import { memoize, sumBy } from 'es-toolkit';
import { namesMeasure, textIn, type Cell, type Figure } from '@jointly/tables';
import type { Books, Direction } from '../list';
import { isBalance, isIgnorable, isTotal } from './beside-bookings';
import { findCurrency } from './currency';
import type { BankLine, Meaning } from './meanings';
import { isBlank } from './sample';
import { directionInCell } from './sides';
import { readStatus } from './statuses';

/** What was found out from the whole table, and is needed to read each line. */
export interface TableFormat {
  readonly books: Books;
  /** The currency of a line's account, if the headings or a title name one. */
  readonly currencyOf: (line: BankLine) => string | undefined;
  /** Whether a figure counts cents, or another smallest unit of the currency. */
  readonly isInMinorUnits: boolean;
  readonly readDay: (cell: Cell) => string | undefined;
  readonly readFigure: (cell: Cell) => Figure | undefined;
}

/** An amount in minor units, with the sign that it is written with. */
interface Amount {
  readonly minor: number;
  /** The direction that stands beside it, as in "250 ETB CR". */
  readonly mark: Direction | undefined;
  readonly currency: string | undefined;
}

interface Amounts extends Amount {
  readonly column: 'amount' | 'net' | 'in' | 'out';
  readonly fee: number;
  /** The amount after fees, if the line has both. */
  readonly net: number | undefined;
}

/** A payment as its line has it. */
export interface Written extends Amounts {
  readonly day: string;
  /** False if the day was typed for all rows. */
  readonly hasOwnDay: boolean;
  /** Whether its words name a balance or a total, so that it is a payment only by the person's choice. */
  readonly soundsLikeNoPayment: boolean;
}

/** Why a line is no payment. */
export interface NoPayment {
  readonly remark:
    | 'NO_DAY'
    | 'NO_AMOUNT'
    | 'NO_CURRENCY'
    | 'UNKNOWN_STATUS'
    | 'NOT_COMPLETED'
    | 'NO_PAYMENT'
    | 'MORE_TEXT';
  /** The cell that the remark is about, by the meaning or the index of its column. */
  readonly at?: Meaning | number | undefined;
}

export const joinTextCells = (line: BankLine): string =>
  textIn((line.table.columns.text ?? []).map((column) => line.cell(column)).join(' '));

/** Reads the payment in a line, or says why the line has none. */
export function readLine(line: BankLine, format: TableFormat): Written | NoPayment {
  const text = joinTextCells(line);
  // A day that was typed for all rows does not show that a line is a booking.
  const ownDay = line.table.columns.day && format.readDay(line.cell('day'));
  const soundsLikeNoPayment = movesNoMoney(line, ownDay, text);
  if (soundsLikeNoPayment && !line.choice) return { remark: 'NO_PAYMENT' };

  const amounts = readAmounts(line, format);
  const hasNoAmount = 'remark' in amounts || (amounts.minor === 0 && amounts.fee === 0);
  if (soundsLikeNoPayment && hasNoAmount) return { remark: 'NO_PAYMENT' };
  if ('remark' in amounts) return amounts;
  if (hasNoAmount) return explainMissingAmount(line, ownDay, text, amounts);
  if (isBlank(line.cell(amounts.column))) return { remark: 'NO_AMOUNT', at: amounts.column };

  line.fillEmpty('day');
  const day = ownDay ?? format.readDay(line.cell('day'));
  const status = readStatus(line, day, format.books);
  if (status === 'NOT_BOOKED') return { remark: 'NOT_COMPLETED', at: 'status' };
  if (!day) return { remark: 'NO_DAY', at: 'day' };
  if (!status) return { remark: 'UNKNOWN_STATUS', at: 'status' };

  const ownCurrency = readCurrency(line.text('currency').toUpperCase(), format.books);
  if (ownCurrency === 'UNKNOWN') return { remark: 'NO_CURRENCY', at: 'currency' };
  const currency = ownCurrency ?? amounts.currency ?? format.currencyOf(line);
  return { ...amounts, day, hasOwnDay: Boolean(ownDay), currency, soundsLikeNoPayment };
}

/** Whether the words of a line say that it is a total, a memo or a balance. */
function movesNoMoney(line: BankLine, day: string | undefined, text: string): boolean {
  // With a day, "Total Repairs" is a payer.
  const isSum = day ? line.isTotal && !text.includes(' ') : line.isTotal || isTotal(text);
  // Among "Credit" and "Debit", "Memo" marks a row that moves no money.
  const isMemo = /^memo$/i.test(line.text('side'));
  return isSum || isMemo || isBalance(text || line.text('day'));
}

/** Says what a line is whose amount and fee are both zero or empty. */
function explainMissingAmount(
  line: BankLine,
  day: string | undefined,
  text: string,
  { column, net }: Amounts,
): NoPayment {
  const hasWrittenZero = !isBlank(line.cell(column)) || !isBlank(line.cell('out'));
  // The amount may be in a column that is not read.
  const columns = { ...line.table.headed, ...line.table.columns };
  const lacksOneSide = !columns.in !== !columns.out;
  const isBookingOfZero = line.text('day') !== '' && hasWrittenZero && !lacksOneSide && !net;
  // An ignorable line is a balance, a total or empty.
  if (isBookingOfZero || isIgnorable(day, text, line.cell('balance'))) return { remark: 'NO_PAYMENT' };
  const continuesLineAbove = !day && line.text('day') === '';
  return continuesLineAbove ? { remark: 'MORE_TEXT' } : { remark: 'NO_AMOUNT', at: column };
}

/**
 * Reads the amount of a line, its fees, and its net amount after fees. It returns a remark if a cell is unreadable, if
 * two columns have an amount, or if a fee is in another currency.
 */
function readAmounts(line: BankLine, format: TableFormat): Amounts | NoPayment {
  const { columns } = line.table;
  const read = memoize((at: Meaning | number) => readAmount(line.cell(at), format));
  const grossColumns = (['amount', 'in', 'out'] as const).filter((meaning) => columns[meaning]);
  const feeColumns = columns.fee ?? [];
  const unreadableColumn = [...grossColumns, 'net' as const, ...feeColumns].find((at) => !read(at));
  if (unreadableColumn !== undefined) return { remark: 'NO_AMOUNT', at: unreadableColumn };
  const requireAmount = (at: Meaning | number) => orThrow(read(at), 'an amount that was found readable');

  const [filledColumn, secondFilledColumn] = grossColumns.filter((meaning) => requireAmount(meaning).minor !== 0);
  if (secondFilledColumn) return { remark: 'NO_AMOUNT', at: secondFilledColumn };
  const column = filledColumn ?? grossColumns[0] ?? 'net';
  const amount = requireAmount(column);
  const foreignFeeColumn = feeColumns.find((at) =>
    isOtherCurrency(requireAmount(at), amount.currency ?? findLineCurrency(line, format)),
  );
  if (foreignFeeColumn !== undefined) return { remark: 'NO_AMOUNT', at: foreignFeeColumn };
  const net = column === 'net' || isBlank(line.cell('net')) ? undefined : requireAmount('net').minor;
  return { ...amount, column, net, fee: sumBy(feeColumns, (at) => requireAmount(at).minor) };
}

const isOtherCurrency = (fee: Amount, currency: string): boolean =>
  fee.minor !== 0 && (fee.currency ?? currency) !== currency;

/** The currency of a line whose amount names none. */
export const findLineCurrency = (line: BankLine, format: TableFormat): string =>
  findCurrency(line.text('currency').toUpperCase()) ?? format.currencyOf(line) ?? format.books.currency;

/** Reads the amount in a cell. An empty cell is zero. Undefined if the cell has something else than an amount. */
function readAmount(cell: Cell, { readFigure, books, isInMinorUnits }: TableFormat): Amount | undefined {
  const decimals = isInMinorUnits ? 0 : books.decimals;
  const figure = readFigure(isBlank(cell) ? 0 : cell);
  if (!figure) return undefined;
  const [, fractionDigits = ''] = figure.value.split('.');
  if (fractionDigits.length > decimals) return undefined;
  // The last word may be a mark, as in "ETB CR". The other words name the currency.
  const lastWord = figure.words.replace(/^.*\s/, '');
  const mark = directionInCell(lastWord);
  const currencyWords = mark ? figure.words.replace(/\S+$/, '') : figure.words.replace('+', '');
  const currency = readCurrency(currencyWords, books);
  const minor = Math.round(Number(figure.value) * 10 ** decimals) * (figure.isNegative ? -1 : 1);
  return currency === 'UNKNOWN' || !Number.isSafeInteger(minor) ? undefined : { minor, mark, currency };
}

/** Returns the currency that the words name, "UNKNOWN" if they name none, and undefined if they are empty. */
function readCurrency(words: string, { currency }: Books): string | undefined {
  if (words.trim() === '') return undefined;
  return namesMeasure(words, { currency }) ? currency : (findCurrency(words) ?? 'UNKNOWN');
}

/** Reads the running balance of a line in minor units, if it shows one. "120.00 DR" is an overdraft. */
export function readBalance(line: BankLine, format: TableFormat): number | undefined {
  const amount = isBlank(line.cell('balance')) ? undefined : readAmount(line.cell('balance'), format);
  return amount?.mark === 'OUT' ? -Math.abs(amount.minor) : amount?.minor;
}
