// Finds the totals and subtotals between the actions of a list.
import { writtenFigure } from '../figure';
import { isTotalWord, looksLikeTotal } from '../list/totals';
import { hasMinus } from './figures';
import { headMeanings, type Line, type Table } from './meanings';

const endsAsTotal = (text: string): boolean => isTotalWord(text.split(' ').at(-1) ?? '');

/** A row with a member's name or a date is no total, even if it begins like "Total Energy". */
function isNamedTotal(line: Line): boolean {
  if (line.text('member')) return isTotalWord(line.text('member')) && !line.text('memberNumber');
  const date = line.text(line.table.columns.date?.[0]);
  if (looksLikeTotal([date]) || endsAsTotal(date) || endsAsTotal(line.text('title'))) return true;
  // In a list without dates, "Total Energy" is an action if members shared it.
  return !date && !line.text('sharedBy') && line.cells.some((cell) => looksLikeTotal([cell]));
}

const isUnnamed = (line: Line): boolean =>
  [...headMeanings, 'member' as const].every((meaning) => !line.table.columns[meaning] || !line.text(meaning));

/**
 * Lists the unnamed lines whose cell in this column is the sum of two or more rows right above. Rows of 10, 20 and 30
 * have the running sums 0, 10, 30 and 60. An unnamed 50 is their subtotal, since 60 less 50 is one of the earlier sums.
 */
function listSums(lines: readonly Line[], index: number): Line[] {
  const runningSums = [0];
  return lines.filter((line) => {
    const cell = line.cell(index);
    const figure = typeof cell === 'number' ? cell : writtenFigure(cell)?.values[0].value;
    const hundredths = Math.round(Number(figure ?? 0) * 100);
    const sum = runningSums.at(-1) ?? 0;
    if (isUnnamed(line)) return hundredths > 0 && runningSums.slice(0, -2).includes(sum - hundredths);
    runningSums.push(sum + hundredths);
    return false;
  });
}

/** An app ends its list with the members' balances. They have no cost, and somebody has a minus. */
function listBalances(table: Table, lines: readonly Line[]): Line[] {
  const lastCost = lines.findLastIndex((line) => line.text('amount') || line.text('total'));
  const hasDebt = (line: Line) => table.columnsFor('share', 'outlay').some((index) => hasMinus(line.text(index)));
  return lastCost < 0 ? [] : lines.slice(lastCost + 1).filter((line) => !line.text('member') && hasDebt(line));
}

export function findTotals(table: Table, lines: readonly Line[]): Set<Line> {
  const balances = listBalances(table, lines);
  if (balances[0]) table.report.note('OPEN_BALANCES', { row: balances[0].place });
  const named = new Set([...lines.filter(isNamedTotal), ...balances]);
  const rest = lines.filter((line) => !named.has(line));
  if (!rest.some(isUnnamed)) return named;
  const indexes = table.columnsFor('quantity', 'amount', 'total', 'share');
  return new Set([...named, ...indexes.flatMap((index) => listSums(rest, index))]);
}
