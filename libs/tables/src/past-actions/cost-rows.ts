// In an imported spreadsheet of past joint actions, this finds and reads the rows that have a cost but no participant,
// such as "Freight, 20.00". The person says whether the actions of that day share it. shared-costs.ts then divides it.
// A list names participants in one of three ways: a row for each member (the column `member`), a column for each member
// (`shares` has their indexes), or all names in one cell (`sharedBy`). In the first, `firstLines` maps each row to the
// first row of its action. `entries` are the rows without notes and totals.
import { findStatedKind } from './action-kind';
import type { FigureCells } from './figure-cells';
import { addUp, hasMinus, isBlank, isZero, multiply } from './figures';
import type { Line, RowFigures, Table } from './meanings';
import { toSubject } from './subjects';
import { saysNo } from './ticks';

/** Returns the function that tells whether a row names nobody who took part. */
function namelessTest(table: Table, entries: readonly Line[], firstLines: ReadonlyMap<Line, Line>, shares: number[]) {
  const isEmpty = (line: Line, indexes: number[]) => indexes.every((index) => isBlank(line.text(index)));
  if (table.has('member')) {
    const hasNoName = (line: Line) => isEmpty(line, table.columnsFor('member', 'memberNumber'));
    // A row with the figures of a whole action can stand above its members' rows.
    const named = new Set(entries.filter((line) => !hasNoName(line)).map((line) => firstLines.get(line)));
    return (line: Line) => hasNoName(line) && !named.has(line);
  }
  // An app such as Splitwise exports balances, as in 40 and -40. A row of zeros then means that a member paid for
  // itself, so only empty cells name nobody.
  const hasBalances = table.cells(...shares).some((cell) => hasMinus(`${cell}`));
  if (hasBalances) return (line: Line) => isEmpty(line, shares);
  if (shares.length > 0) return (line: Line) => shares.every((at) => saysNo(line.text(at)) || isZero(line.text(at)));
  // If half of the rows or more have no names, an empty cell may mean everybody. The question SHARED_BY settles that.
  const areNamesUsual = table.cells('sharedBy').length * 2 > entries.length;
  return (line: Line) => areNamesUsual && isEmpty(line, table.columnsFor('sharedBy', 'payer', 'outlay'));
}

/**
 * Returns the function that asks whether a row is a shared cost, and is true if so. The answers are:
 * - BY_AMOUNT: the day's actions share it in proportion to their amounts.
 * - EQUALLY: it is an action of its own, which everybody shares.
 * - LEAVE_OUT: the row is skipped.
 * - CORRECT: the row is refused for lack of a participant. So it is for a program that sent no answer.
 */
export function sharedCostAsker(
  table: Table,
  entries: readonly Line[],
  firstLines: ReadonlyMap<Line, Line>,
  shares: number[],
) {
  const { report } = table;
  const isNameless = namelessTest(table, entries, firstLines, shares);
  const hasNameCells = !table.has('member') && shares.length === 0;
  // Other answers may already say what such a row is: no action (NONE), a shared cost, or one that everybody shares.
  const isSettled = (line: Line) =>
    ['NONE', 'SHARED_COST'].includes(findStatedKind(line) ?? '') ||
    report.given(`KIND_OF:${toSubject(line.text('title'))}`) === 'NONE' ||
    (hasNameCells && report.earlier('SHARED_BY'));
  return (line: Line, first: Line): boolean => {
    const costColumn = (['amount', 'total', 'costs'] as const).find((meaning) => /[1-9]/.test(line.text(meaning)));
    if (!costColumn || !isNameless(line) || isSettled(first)) return false;
    const title = (first.text('title') || (table.constants['title'] ?? '')).slice(0, 60);
    const code = `SHARED_COST:${toSubject(title)}`;
    if (!title || !report.mayAsk(code)) return false;
    const options = ['BY_AMOUNT', ...(hasNameCells ? ['EQUALLY'] : []), 'LEAVE_OUT', 'CORRECT'];
    const answer = line.ask(code, options, costColumn, undefined, { title });
    if (answer === 'LEAVE_OUT') throw line.skip('NO_PART');
    if (answer === 'CORRECT' && hasNameCells) throw line.refuse('NO_SHARES');
    return answer === 'BY_AMOUNT';
  };
}

/**
 * Reads the cost with its tax. It is the sum of the cells for amount and freight (`costs`), or else the total, or else
 * price times quantity. The row's names and members' cells don't count.
 */
export function readSharedCost(line: Line, cells: FigureCells): RowFigures {
  const { amount, costs, total, price, quantity = '1', tax, taxRate } = cells.readAll(line).figures;
  const statesAmount = amount || (costs && !total);
  const stated = statesAmount ? addUp([amount, costs]).toFixed() : undefined;
  const whole = { amount: stated ?? (total ? undefined : multiply(price, quantity)), total, tax, taxRate };
  if (!whole.amount && !total) throw line.refuse('NO_ACTION_AMOUNT');
  if (stated && total && !tax && !taxRate) line.verify('TOTAL_COLUMN', addUp([stated]).eq(total), 'total', stated);
  // STRAY_ROW warns that a row differs from the action beside it, which is normal for a cost.
  line.remarks = line.remarks.filter(({ code }) => code !== 'STRAY_ROW');
  return { whole, parts: [], units: [] };
}
