// Finds and reads the rows that have a cost but no participant, such as "Freight, 20.00". The person says whether the
// actions of that day share it. See shared-costs.ts for how they do.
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
  // An app with signs shows only zeros if a member paid for itself.
  if (
    table
      .cells(...shares)
      .map(String)
      .some(hasMinus)
  )
    return (line: Line) => isEmpty(line, shares);
  if (shares.length > 0) return (line: Line) => shares.every((at) => saysNo(line.text(at)) || isZero(line.text(at)));
  // If many cells of names are empty, they stand for everybody. The question SHARED_BY settles that.
  const areNamesUsual = table.cells('sharedBy').length * 2 > entries.length;
  return (line: Line) => areNamesUsual && isEmpty(line, table.columnsFor('sharedBy', 'payer', 'outlay'));
}

/**
 * Returns the function that asks whether a row is a shared cost. After the answer CORRECT, and for a program that sent
 * no answer, the row is read like any other, and so is refused for lack of a participant.
 * @param shares the members' own columns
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
  // Other answers may already say what such a row is.
  const isSettled = (line: Line) =>
    ['NONE', 'SHARED_COST'].includes(findStatedKind(line) ?? '') ||
    report.given(`KIND_OF:${toSubject(line.text('title'))}`) === 'NONE' ||
    (hasNameCells && report.earlier('SHARED_BY'));
  return (line: Line, first: Line): boolean => {
    const at = (['amount', 'total', 'costs'] as const).find((meaning) => /[1-9]/.test(line.text(meaning)));
    if (!at || !isNameless(line) || isSettled(first)) return false;
    const title = (first.text('title') || (table.constants['title'] ?? '')).slice(0, 60);
    const code = `SHARED_COST:${toSubject(title)}`;
    if (!title || !report.mayAsk(code)) return false;
    const options = ['BY_AMOUNT', ...(hasNameCells ? ['EQUALLY'] : []), 'LEAVE_OUT', 'CORRECT'];
    const answer = line.ask(code, options, at, undefined, { title });
    if (answer === 'LEAVE_OUT') throw line.skip('NO_PART');
    if (answer === 'CORRECT' && hasNameCells) throw line.refuse('NO_SHARES');
    return answer === 'BY_AMOUNT';
  };
}

/** Reads the cost from whichever column has it, with its tax. The row's names and members' cells don't count. */
export function readSharedCost(line: Line, cells: FigureCells): RowFigures {
  const { amount, costs, total, price, quantity = '1', tax, taxRate } = cells.readAll(line).figures;
  const stated = amount || (costs && !total) ? addUp([amount, costs]).toFixed() : undefined;
  const whole = { amount: stated ?? (total ? undefined : multiply(price, quantity)), total, tax, taxRate };
  if (!whole.amount && !total) throw line.refuse('NO_ACTION_AMOUNT');
  if (stated && total && !tax && !taxRate) line.verify('TOTAL_COLUMN', addUp([stated]).eq(total), 'total', stated);
  // It is no slip that the row differs from the action beside it.
  line.remarks = line.remarks.filter(({ code }) => code !== 'STRAY_ROW');
  return { whole, parts: [], units: [] };
}
