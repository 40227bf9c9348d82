// Finds the columns with the amounts, the fees and the running balance. Columns are given by their indexes. A column is
// "headed" with a meaning if its heading or the person proposes that meaning.
import { orThrow } from '@jointly/kernel';
import { difference, intersection, union } from 'es-toolkit';
import { namesMeasure, withPlainDigits, writtenFigure, type Cell } from '@jointly/tables';
import type { Books } from '../list';
import { findCurrency } from './currency';
import type { BankLine, Meaning } from './meanings';
import type { Sample } from './sample';
import { directionInCell } from './sides';

type MoneyColumns = Partial<Record<Meaning, number[]>>;

/** A figure with nothing beside it but a currency or "CR". So "MEMBER 12" is not an amount. */
export function isAmount(cell: Cell, currency: string): boolean {
  if (typeof cell === 'number') return true;
  // Only the number of a transaction or an account is that long.
  const words = /^\d{14}/.test(cell) ? undefined : writtenFigure(cell)?.words;
  if (words === undefined) return false;
  return namesMeasure(words, { currency }) || findCurrency(words) !== undefined || directionInCell(words) !== undefined;
}

const isFilled = (line: BankLine, column: number): boolean => /[1-9]/.test(withPlainDigits(line.text(column)));

/** Amounts have decimals or a currency. Account numbers have neither. */
const hasMoney = ({ lines }: Sample, column: number): boolean =>
  lines.some((line) => isFilled(line, column) && /[.,]\d{1,3}\D*$|\p{Sc}|\b[A-Z]{3}\b/u.test(line.text(column)));

/** @param amounts the columns whose cells are amounts */
export function findMoneyColumns(
  sample: Sample,
  amounts: readonly number[],
  { currency, decimals }: Books,
): MoneyColumns {
  const unknown = intersection(sample.unknown, amounts);
  const payments = findPayments(sample, amounts);
  const paymentColumns = Object.values(payments).flat();
  const balance = findBalance(
    sample,
    headedAmong(sample, amounts, 'balance'),
    difference(unknown, paymentColumns),
    paymentColumns,
  );
  // A fee that can't be read is named with its row. Only a rate or a code is no fee.
  const rates = sample.columnsWith((cell) => `${cell}`.includes('%'));
  const codes = sample.columnsWith((cell) => /^\p{L}/u.test(`${cell}`) && !isAmount(cell, currency), sample.columns, 1);
  const named = union(sample.whole('fee'), intersection(sample.headed('fee'), amounts));
  const fee = difference(named, [...paymentColumns, ...rates, ...codes]);
  const refund = difference(intersection(sample.headed('refund'), amounts), paymentColumns);
  const unused = difference(
    [...unknown, ...headedAmong(sample, amounts, 'amount', 'in', 'out')],
    [...paymentColumns, ...balance],
  );
  // Beside columns for money in and out, a column of amounts may only repeat them.
  const unexplained = unused.filter(
    (column) => (decimals === 0 || hasMoney(sample, column)) && !repeats(sample, column, paymentColumns),
  );
  return { ...payments, balance, fee, refund, unexplained };
}

const hasAny = ({ lines }: Sample, column: number): boolean => lines.some((line) => isFilled(line, column));

/** The candidates for a meaning. A column of zeros is none beside one that has amounts. */
function headedAmong(sample: Sample, amounts: readonly number[], ...meanings: readonly Meaning[]): number[] {
  const candidates = sample
    .headed(...meanings)
    .filter((column) => amounts.includes(column) || sample.table.chosen.has(column));
  const filled = candidates.filter((column) => hasAny(sample, column));
  return filled.length > 0 ? filled : candidates;
}

/** Whether a column has in each row the size that one of the others has. */
function repeats({ lines }: Sample, column: number, otherColumns: readonly number[]): boolean {
  const readSize = (line: BankLine, index: number | undefined) => Math.abs(toNumber(line.cell(index), 'GROUPS')) || 0;
  return lines.every((line) => {
    const filledColumn = otherColumns.find((index) => isFilled(line, index));
    return readSize(line, column) === readSize(line, filledColumn);
  });
}

/** One column of amounts, or one for each direction. Empty if the headings have both, and neither is clearly meant. */
function findPayments(sample: Sample, amounts: readonly number[]): MoneyColumns {
  const headed = (...meanings: readonly Meaning[]) => headedAmong(sample, amounts, ...meanings);
  const unknown = intersection(sample.unknown, amounts);
  // Headings such as "Value" or "Debit credit" can also stand above the amounts.
  const amount = headed('amount').length > 0 ? headed('amount') : headed('valueDay', 'side');
  const net = headed('net');
  const single = {
    amount: amount.length + net.length > 0 ? amount : guessAmount(sample, unknown, headed('balance')),
    net,
  };
  if (headed('in', 'out').length === 0 || sample.isChosen('amount')) return single;
  // Beside money in, a column such as "Charges" can have all money out.
  const outgoing = headed('in').length > 0 ? headed('fee', 'refund') : [];
  const pair = withOpposite(sample, headed('in'), headed('out'), [...unknown, ...outgoing]);
  const sides = Object.values(pair).flat();
  const rival = intersection(amount, sample.whole('amount')).find((column) => !repeats(sample, column, sides));
  if (rival === undefined || sample.isChosen('in', 'out')) return pair;
  if (sample.whole('in', 'out').length === 0) return single;
  return sample.headed('in').length > 0 && sample.headed('out').length > 0 ? pair : {};
}

/** Of several balances, or below an unknown heading, the running one is that which follows from the amounts. */
function findBalance(
  sample: Sample,
  headed: number[],
  unknown: readonly number[],
  paymentColumns: readonly number[],
): number[] {
  if (headed.length === 1) return headed;
  const following = (headed.length > 0 ? headed : unknown).filter((column) =>
    isRunningBalance(sample, paymentColumns, column),
  );
  const candidates = following.length > 0 ? following : headed;
  // What is available includes an overdraft, and lacks what is held back.
  const booked = candidates.filter((column) => !/availab|disponib/i.test(sample.table.headingOf(column)));
  return booked.length > 0 ? booked : candidates;
}

/** If only one heading is known, the other direction is in the column beside it that is filled in the other rows. */
function withOpposite(sample: Sample, credit: number[], debit: number[], candidates: readonly number[]): MoneyColumns {
  const known = credit[0] ?? orThrow(debit[0], 'a column for money in or out');
  const opposite = candidates
    .filter((column) => Math.abs(column - known) === 1)
    .filter((column) => !sample.lines.some((line) => isFilled(line, column) && isFilled(line, known)));
  return { in: credit.length > 0 ? credit : opposite, out: debit.length > 0 ? debit : opposite };
}

/** Without a heading: the only column with figures, the one that fits a running balance, or the only one with money. */
function guessAmount(sample: Sample, figures: readonly number[], headedBalance: readonly number[]): number[] {
  const balances = headedBalance.length > 0 ? headedBalance : figures;
  const fitting = figures.filter((column) =>
    balances.some((balance) => balance !== column && isRunningBalance(sample, [column], balance)),
  );
  const money = figures.filter((column) => hasMoney(sample, column));
  return [[...figures], fitting, money].find(({ length }) => length === 1) ?? [];
}

/** A figure such as "1.250" is 1250 if its mark separates groups, and 1.25 if it stands before decimals. */
type MarkReading = 'GROUPS' | 'DECIMALS';

/** Whether each balance differs from the one above or below by the amount of its row, in one reading of the marks. */
function isRunningBalance({ lines }: Sample, amounts: readonly number[], balanceColumn: number): boolean {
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
  return Number(figure?.values.at(reading === 'GROUPS' ? 0 : -1)?.value) * (figure?.isNegative ? -1 : 1);
}
