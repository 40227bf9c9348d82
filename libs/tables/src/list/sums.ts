// Reads the figures that can be added up, also in rows that are not imported. It asks nothing and refuses nothing.
import { memoize, sortBy } from 'es-toolkit';
import type { Cell } from '../cell';
import { namesOtherCurrency } from '../units';
import { figureReader } from './figures';
import type { Sums } from './kind';
import { Report, unlessUnanswered } from './report';
import type { ListLine, ListTable } from './table';
import { isNothing, readTotalLabel } from './totals';

/** Returns the function that reads a cell as the kind of list did. An unreadable cell is NaN. */
export function numberReader(table: ListTable<string>, columns: readonly number[], decimals: number) {
  const { report, language } = table;
  const silentReport = new Report([{ question: 'DECIMAL_MARK', answer: report.given('DECIMAL_MARK') ?? '' }]);
  const readFigure = figureReader(table.cells(...columns), decimals, language, silentReport);
  return memoize((cell: Cell): number => {
    if (typeof cell === 'number') return cell;
    if (isNothing(cell)) return 0;
    const [, hours, minutes] = /^(\d+) ?[h:] ?(\d\d)$/i.exec(cell) ?? [];
    if (hours) return Number(hours) + Number(minutes) / 60;
    const figure = report.ambiguousFigures.get(cell) ?? unlessUnanswered(() => readFigure(cell));
    return Number(figure?.value) * (figure?.isNegative ? -1 : 1);
  });
}

export const listAllLines = <Meaning extends string>({ lines, leftOut }: ListTable<Meaning>) =>
  sortBy([...lines, ...leftOut], ['row']);

/** Whether a line is a total or a bank's balance. */
export const isNoEntry = ({ status, remarks, cells }: ListLine<string>): boolean =>
  status === 'LEFT_OUT'
    ? readTotalLabel(cells) === ''
    : remarks.some(({ code }) => code === 'TOTAL' || code === 'NO_PAYMENT');

/**
 * Finds the money that a row stands for. It is 0 for a row that is no entry, and undefined if it is unreadable or in
 * another currency.
 */
export function findAmount(line: ListLine<string>, sums: Sums<string> | undefined): number | undefined {
  if (isNoEntry(line)) return 0;
  if (!sums) return undefined;
  const texts = ['currency', ...sums.columns].map((at) => line.text(at));
  if (texts.some((text) => /[\p{L}\p{Sc}]/u.test(text) && namesOtherCurrency(text, sums.currency))) return undefined;
  const amount = line.amount ?? sums.amountOf(line);
  if (amount === 0) return line.status === 'SKIPPED' ? 0 : undefined;
  return Math.abs(amount) < 1e12 ? amount : undefined;
}
