// Finds the columns with the amounts, the fees and the running balance.
import { difference, intersection, windowed } from 'es-toolkit';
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
export function findMoneyColumns(sample: Sample, amounts: readonly number[], { decimals }: Books): MoneyColumns {
  const first = (...meanings: readonly Meaning[]) =>
    sample
      .headed(...meanings)
      .filter(isPossible)
      .slice(0, 1);
  const isPossible = (column: number) => amounts.includes(column) || sample.table.chosen.has(column);
  const unknown = intersection(sample.unknown, amounts);
  // Headings such as "Value" or "Debit credit" can also stand above the amounts.
  const amount = [...first('amount'), ...intersection(sample.headed('valueDay', 'side'), amounts)].slice(0, 1);
  const [credit, debit, net] = [first('in'), first('out'), first('net')];
  const payments =
    credit.length + debit.length > 0 && !sample.isChosen('amount')
      ? withOpposite(sample, credit, debit, [...unknown, ...intersection(sample.headed('fee'), amounts)])
      : { amount: amount.length + net.length > 0 ? amount : guessAmount(sample, unknown, first('balance')), net };
  const paid = Object.values(payments).flat();
  const others = difference(unknown, paid);
  const balance = [...first('balance'), ...others.filter((column) => isBalanceOf(sample, paid, column))].slice(0, 1);
  const unexplained = difference(others, balance).filter((column) => decimals === 0 || hasMoney(sample, column));
  // A fee that can't be read is named with its row. Only a rate is no fee.
  const fee = difference(sample.headed('fee'), [...paid, ...sample.columnsWith((cell) => `${cell}`.includes('%'))]);
  return { ...payments, balance, unexplained, fee };
}

/** If only one heading is known, the other direction is in the column beside it that is filled in the other rows. */
function withOpposite(sample: Sample, credit: number[], debit: number[], candidates: readonly number[]): MoneyColumns {
  const known = credit[0] ?? debit[0]!;
  const opposite = candidates
    .filter((column) => Math.abs(column - known) === 1)
    .filter((column) => !sample.lines.some((line) => isFilled(line, column) && isFilled(line, known)))
    .slice(0, 1);
  return { in: credit.length > 0 ? credit : opposite, out: debit.length > 0 ? debit : opposite };
}

/** Without a heading: the only column with figures, the one that fits a running balance, or the only one with money. */
function guessAmount(sample: Sample, figures: readonly number[], headedBalance: readonly number[]): number[] {
  const balances = headedBalance.length > 0 ? headedBalance : figures;
  const fitting = figures.filter((column) =>
    balances.some((one) => one !== column && isBalanceOf(sample, [column], one)),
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
