// Finds the columns with the amounts, the fees and the running balance. Columns are given by their indexes. A column is
// "headed" with a meaning if its heading or the person proposes that meaning. `sample.whole` lists the headed columns
// whose whole heading is known, and `sample.unknown` the columns whose heading says nothing.
import { orThrow } from '@jointly/kernel';
import { difference, intersection, union } from 'es-toolkit';
import { namesMeasure, withPlainDigits, writtenFigure, type Cell } from '@jointly/tables';
import type { Books } from '../list';
import { findCurrency } from './currency';
import type { BankLine, Meaning } from './meanings';
import type { Sample } from './sample';
import { directionInCell } from './sides';

type MoneyColumns = Partial<Record<Meaning, number[]>>;

/** Whether a cell is a figure with nothing beside it but a currency or "CR". So "MEMBER 12" is not an amount. */
export function isAmount(cell: Cell, currency: string): boolean {
  if (typeof cell === 'number') return true;
  // Only the number of a transaction or an account is that long.
  const words = /^\d{14}/.test(cell) ? undefined : writtenFigure(cell)?.words;
  if (words === undefined) return false;
  return namesMeasure(words, { currency }) || findCurrency(words) !== undefined || directionInCell(words) !== undefined;
}

const isFilled = (line: BankLine, column: number): boolean => /[1-9]/.test(withPlainDigits(line.text(column)));

/** Whether a column has a figure with decimals or a currency. A column of account numbers has neither. */
export const hasMoney = ({ lines }: Sample, column: number): boolean =>
  lines.some((line) => isFilled(line, column) && /[.,]\d{1,3}\D*$|\p{Sc}|\b[A-Z]{3}\b/u.test(line.text(column)));

/**
 * Finds the columns for each meaning of money.
 * @param amounts the columns whose cells are amounts
 */
export function findMoneyColumns(sample: Sample, amounts: readonly number[], { currency }: Books): MoneyColumns {
  const unknownColumns = intersection(sample.unknown, amounts);
  const payments = findPayments(sample, amounts);
  const paymentColumns = Object.values(payments).flat();
  const headedBalanceColumns = headedAmong(sample, amounts, 'balance');
  const balance = findBalance(sample, headedBalanceColumns, difference(unknownColumns, paymentColumns), paymentColumns);
  // A column headed as a fee is kept even if its cells are unreadable, so that the person is told of those rows. It is
  // dropped if it holds percentages or codes.
  const headedFeeColumns = union(sample.whole('fee'), intersection(sample.headed('fee'), amounts));
  const rates = sample.columnsWith((cell) => `${cell}`.includes('%'), headedFeeColumns);
  const isCode = (cell: Cell) => /^\p{L}/u.test(`${cell}`) && !isAmount(cell, currency);
  const inAllCells = 1;
  const codes = sample.columnsWith(isCode, headedFeeColumns, inAllCells);
  const fee = difference(headedFeeColumns, [...paymentColumns, ...rates, ...codes]);
  const refund = difference(intersection(sample.headed('refund'), amounts), paymentColumns);
  return { ...payments, balance, fee, refund };
}

/** Lists the columns of amounts that are headed with these meanings. Columns of zeros count only if all are so. */
function headedAmong(sample: Sample, amounts: readonly number[], ...meanings: readonly Meaning[]): number[] {
  const candidates = sample
    .headed(...meanings)
    .filter((column) => amounts.includes(column) || sample.table.chosen.has(column));
  const filledColumns = candidates.filter((column) => sample.lines.some((line) => isFilled(line, column)));
  return filledColumns.length > 0 ? filledColumns : candidates;
}

/** Whether a column only repeats the other columns: in each row it has their amount, apart from the sign. */
export function repeats({ lines }: Sample, column: number, otherColumns: readonly number[]): boolean {
  const readSize = (line: BankLine, index: number | undefined) => Math.abs(toNumber(line.cell(index), 'GROUPS')) || 0;
  return lines.every((line) => {
    const filledColumn = otherColumns.find((index) => isFilled(line, index));
    return readSize(line, column) === readSize(line, filledColumn);
  });
}

/**
 * Finds the columns with the amounts of the payments. A table has either one column for all amounts, or one column for
 * money in and one for money out. The result is empty if the headings suggest both layouts and neither is clearly
 * meant.
 */
function findPayments(sample: Sample, amounts: readonly number[]): MoneyColumns {
  const headed = (...meanings: readonly Meaning[]) => headedAmong(sample, amounts, ...meanings);
  const unknownColumns = intersection(sample.unknown, amounts);
  // Headings such as "Value" or "Debit credit" can also stand above the amounts.
  const amount = headed('amount').length > 0 ? headed('amount') : headed('valueDay', 'side');
  const net = headed('net');
  const hasAmountHeading = amount.length > 0 || net.length > 0;
  const singleColumnLayout = {
    amount: hasAmountHeading ? amount : guessAmount(sample, unknownColumns, headed('balance')),
    net,
  };
  if (headed('in', 'out').length === 0 || sample.isChosen('amount')) return singleColumnLayout;
  // Beside money in, a column such as "Charges" can have all money out.
  const possibleOutColumns = headed('in').length > 0 ? headed('fee', 'refund') : [];
  const twoColumnLayout = withOpposite(sample, headed('in'), headed('out'), [...unknownColumns, ...possibleOutColumns]);
  const inAndOutColumns = Object.values(twoColumnLayout).flat();
  const rivalAmountColumn = intersection(amount, sample.whole('amount')).find(
    (column) => !repeats(sample, column, inAndOutColumns),
  );
  if (rivalAmountColumn === undefined || sample.isChosen('in', 'out')) return twoColumnLayout;
  const hasClearInOrOutHeading = sample.whole('in', 'out').length > 0;
  if (!hasClearInOrOutHeading) return singleColumnLayout;
  const hasInAndOutHeadings = sample.headed('in').length > 0 && sample.headed('out').length > 0;
  return hasInAndOutHeadings ? twoColumnLayout : {};
}

/**
 * Finds the column with the running balance. If several columns are headed as a balance, or none is, it prefers those
 * whose figures follow from the amounts.
 */
function findBalance(
  sample: Sample,
  headed: number[],
  unknownColumns: readonly number[],
  paymentColumns: readonly number[],
): number[] {
  if (headed.length === 1) return headed;
  const runningBalances = (headed.length > 0 ? headed : unknownColumns).filter((column) =>
    isRunningBalance(sample, paymentColumns, column),
  );
  const candidates = runningBalances.length > 0 ? runningBalances : headed;
  // An "available" balance is the last choice, since it includes the overdraft limit and lacks money that is on hold.
  const bookedBalances = candidates.filter((column) => !/availab|disponib/i.test(sample.table.headingOf(column)));
  return bookedBalances.length > 0 ? bookedBalances : candidates;
}

/**
 * Returns the columns for money in and money out. If only one of them has a known heading, the other is a neighbouring
 * column that is never filled in the same row.
 */
function withOpposite(sample: Sample, credit: number[], debit: number[], candidates: readonly number[]): MoneyColumns {
  const knownColumn = credit[0] ?? orThrow(debit[0], 'a column for money in or out');
  const opposite = candidates
    .filter((column) => Math.abs(column - knownColumn) === 1)
    .filter((column) => !sample.lines.some((line) => isFilled(line, column) && isFilled(line, knownColumn)));
  return { in: credit.length > 0 ? credit : opposite, out: debit.length > 0 ? debit : opposite };
}

/**
 * Guesses the column of the amounts if no heading names it. It is the only column with figures, or else the only one
 * that fits a running balance, or else the only one with decimals or a currency.
 */
function guessAmount(sample: Sample, figures: readonly number[], headedBalance: readonly number[]): number[] {
  const balances = headedBalance.length > 0 ? headedBalance : figures;
  const fittingColumns = figures.filter((column) =>
    balances.some((balance) => balance !== column && isRunningBalance(sample, [column], balance)),
  );
  const money = figures.filter((column) => hasMoney(sample, column));
  return [[...figures], fittingColumns, money].find(({ length }) => length === 1) ?? [];
}

/** A figure such as "1.250" is 1250 if its mark separates groups, and 1.25 if it stands before decimals. */
type MarkReading = 'GROUPS' | 'DECIMALS';

/** Whether each balance differs from the one above or below by the amount of its row, in one reading of the marks. */
export function isRunningBalance({ lines }: Sample, amounts: readonly number[], balanceColumn: number): boolean {
  return (['GROUPS', 'DECIMALS'] as const).some((reading) => {
    const steps = lines.map((line) => {
      const amountColumn = amounts.find((column) => isFilled(line, column));
      return {
        amount: toNumber(line.cell(amountColumn), reading) || 0,
        balance: toNumber(line.cell(balanceColumn), reading),
      };
    });
    return steps.length > 1 && (followsAmounts(steps) || followsAmounts(steps.toReversed()));
  });
}

function followsAmounts(steps: readonly { readonly amount: number; readonly balance: number }[]): boolean {
  return steps.every(({ amount, balance }, index) => {
    const previous = steps[index - 1];
    if (!previous) return true;
    const change = Math.abs(balance - previous.balance);
    return Math.abs(change - Math.abs(amount)) < 0.0005;
  });
}

/** Returns NaN for a cell without a figure. */
function toNumber(cell: Cell, reading: MarkReading): number {
  if (typeof cell === 'number') return cell;
  const figure = writtenFigure(cell);
  if (!figure) return NaN;
  // An ambiguous figure has two values: first the one with groups, and last the one with decimals.
  const chosen = reading === 'GROUPS' ? figure.values.at(0) : figure.values.at(-1);
  const size = Number(chosen?.value);
  return figure.isNegative ? -size : size;
}
