// Finds the columns with the amounts, the fees and the running balance.
import { difference, intersection, union, windowed } from 'es-toolkit';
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
  const paid = Object.values(payments).flat();
  const balance = findBalance(sample, headedAmong(sample, amounts, 'balance'), difference(unknown, paid), paid);
  // A fee that can't be read is named with its row. Only a rate or a code is no fee.
  const rates = sample.columnsWith((cell) => `${cell}`.includes('%'));
  const codes = sample.columnsWith((cell) => /^\p{L}/u.test(`${cell}`) && !isAmount(cell, currency), sample.columns, 1);
  const named = union(sample.whole('fee'), intersection(sample.headed('fee'), amounts));
  const fee = difference(named, [...paid, ...rates, ...codes]);
  const refund = difference(intersection(sample.headed('refund'), amounts), paid);
  const unused = difference(
    [...unknown, ...headedAmong(sample, amounts, 'amount', 'in', 'out')],
    [...paid, ...balance],
  );
  // Beside columns for money in and out, a column of amounts may only repeat them.
  const unexplained = unused.filter(
    (column) => (decimals === 0 || hasMoney(sample, column)) && !repeats(sample, column, paid),
  );
  return { ...payments, balance, fee, refund, unexplained };
}

const hasAny = ({ lines }: Sample, column: number): boolean => lines.some((line) => isFilled(line, column));

/** The candidates for a meaning. A column of zeros is none beside one that has amounts. */
function headedAmong(sample: Sample, amounts: readonly number[], ...meanings: readonly Meaning[]): number[] {
  const all = sample.headed(...meanings).filter((one) => amounts.includes(one) || sample.table.chosen.has(one));
  const filled = all.filter((column) => hasAny(sample, column));
  return filled.length > 0 ? filled : all;
}

/** Whether a column has in each row the size that one of the others has. */
function repeats({ lines }: Sample, column: number, others: readonly number[]): boolean {
  const sizeIn = (line: BankLine, at: number | undefined) => Math.abs(toNumber(line.cell(at), 0)) || 0;
  return lines.every(
    (line) =>
      sizeIn(line, column) ===
      sizeIn(
        line,
        others.find((one) => isFilled(line, one)),
      ),
  );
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
function findBalance(sample: Sample, headed: number[], unknown: readonly number[], paid: readonly number[]): number[] {
  if (headed.length === 1) return headed;
  const following = (headed.length > 0 ? headed : unknown).filter((column) => isBalanceOf(sample, paid, column));
  const candidates = following.length > 0 ? following : headed;
  // What is available includes an overdraft, and lacks what is held back.
  const booked = candidates.filter((column) => !/availab|disponib/i.test(sample.table.headingOf(column)));
  return booked.length > 0 ? booked : candidates;
}

/** If only one heading is known, the other direction is in the column beside it that is filled in the other rows. */
function withOpposite(sample: Sample, credit: number[], debit: number[], candidates: readonly number[]): MoneyColumns {
  const known = credit[0] ?? debit[0]!;
  const opposite = candidates
    .filter((column) => Math.abs(column - known) === 1)
    .filter((column) => !sample.lines.some((line) => isFilled(line, column) && isFilled(line, known)));
  return { in: credit.length > 0 ? credit : opposite, out: debit.length > 0 ? debit : opposite };
}

/** Without a heading: the only column with figures, the one that fits a running balance, or the only one with money. */
function guessAmount(sample: Sample, figures: readonly number[], headedBalance: readonly number[]): number[] {
  const balances = headedBalance.length > 0 ? headedBalance : figures;
  const fitting = figures.filter((column) =>
    balances.some((balance) => balance !== column && isBalanceOf(sample, [column], balance)),
  );
  const money = figures.filter((column) => hasMoney(sample, column));
  return [[...figures], fitting, money].find(({ length }) => length === 1) ?? [];
}

/**
 * Whether each balance differs from the one above or below by the amount of its row. A figure such as "1.250" can mean
 * 1250 or 1.25, and the whole list means the same: the first or the last of its possible values.
 */
function isBalanceOf({ lines }: Sample, amounts: readonly number[], balance: number): boolean {
  return [0, -1].some((meaning) => {
    const pairs = lines.map((line) =>
      [amounts.find((column) => isFilled(line, column)), balance].map((at) => toNumber(line.cell(at), meaning)),
    );
    const follows = ([before, after]: number[][]) =>
      Math.abs(Math.abs(after![1]! - before![1]!) - Math.abs(after![0]! || 0)) < 0.0005;
    return pairs.length > 1 && [pairs, pairs.toReversed()].some((all) => windowed(all, 2).every(follows));
  });
}

function toNumber(cell: Cell, meaning: number): number {
  if (typeof cell === 'number') return cell;
  const figure = writtenFigure(cell);
  return Number(figure?.values.at(meaning)?.value) * (figure?.isNegative ? -1 : 1);
}
