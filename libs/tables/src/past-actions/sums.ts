// Says which figures in a list of past actions can be added up, and how much money a row stands for. The import uses
// this to check the list's own totals, and to say how much is left out. Nothing is booked from it. NaN means unknown.
import { compact, memoize, sumBy, uniqWith } from 'es-toolkit';
import type { Sums } from '../list/kind';
import { listAllLines, numberReader } from '../list/sums';
import { adjustments, moneyMeanings, type Line, type Meaning, type PastActionsKnown, type Table } from './meanings';
import { findFirstLines } from './member-rows';
import { forSheet } from './subjects';
import { findUnit, isSameUnit } from './units';

/** Price times quantity is no cost if they have different units, as minutes and a price per hour do. */
function mayNeedConversion(line: Line): boolean {
  const { table } = line;
  const texts = (['quantity', 'unit', 'share', 'price'] as const).map(
    (at) => `${table.headingFor(at)} ${line.text(at).replace(/^[\d.,]+/, '')}`,
  );
  const units = uniqWith(compact(texts.map(findUnit)), isSameUnit);
  const isAdjusted = adjustments.some((meaning) => line.text(meaning)) || table.report.given('READINGS') === 'CLOCK';
  return (
    isAdjusted ||
    units.length > 1 ||
    units.some((unit) => isSameUnit(unit, 'min')) ||
    table.report.given('TIME_IN') === 'min'
  );
}

/** The digits of a refused cell, such as "o.50", are no amount. */
const hasRefusedFigure = ({ remarks }: Line): boolean =>
  remarks.some(({ code }) => code === 'NOT_A_FIGURE' || code === 'NO_BOOK_AMOUNT');

export function sums(table: Table, { currency, decimals }: PastActionsKnown): Sums<Meaning> {
  const shares = table.has('member') ? [] : table.columnsFor('share');
  const columns = table.columnsFor(...moneyMeanings, 'quantity').concat(shares);
  const read = numberReader(table, columns, decimals);
  const firstLines = findFirstLines(listAllLines(table));
  // The person's answers decide two things. `REPEATED:<meaning>` is ACTION if a figure that members' rows repeat is for
  // the whole action. `CELLS` says whether the members' own columns (`shares`) hold quantities or money.
  const findAnswer = memoize((code: string) => table.report.given(forSheet(code, table)));
  const addShares = memoize((line: Line) => sumBy(shares, (index) => Math.abs(read(line.cell(index)))));
  /** Whether a member's row only repeats a figure of its action. */
  const repeats = (line: Line, meaning?: Meaning) =>
    findAnswer(`REPEATED:${meaning}`) === 'ACTION' &&
    firstLines.get(line) !== line &&
    firstLines.get(line)?.cell(meaning) === line.cell(meaning);
  const readOnce = (line: Line, meaning: Meaning) => (repeats(line, meaning) ? 0 : read(line.cell(meaning)));

  /** A row's money is its stated cost, or else price times quantity, or else the sum of the members' cells. */
  function amountOf(line: Line): number {
    if (hasRefusedFigure(line)) return NaN;
    const readCell = (meaning: Meaning) => read(line.cell(meaning));
    const price = readCell('price');
    const metered = readCell('end') - readCell('start');
    // A row that names its participants and no quantity is one unit.
    const quantity = readCell('quantity') || metered || addShares(line) || Number(table.has('sharedBy'));
    // An empty cell states no cost. Beside a price, neither does a "Total" that only adds up the quantities.
    const figuresOfNoCost = [0, price && quantity];
    const costColumn = (['total', 'amount'] as const).find((meaning) => !figuresOfNoCost.includes(readCell(meaning)));
    if (costColumn) return Math.abs(readOnce(line, costColumn));
    if (price && quantity && mayNeedConversion(line)) return NaN;
    if (price || quantity === 0) return Math.abs(price * quantity);
    if (findAnswer('CELLS') === 'QUANTITIES') return NaN;
    return addShares(line) || NaN;
  }

  /**
   * Lists the other figures that a total may have counted for a cell. If a member took 10 of 30 kg that cost 60, with 6
   * of freight, its cell may count as 20 or 22.
   */
  function mayCountAs(line: Line, index: number): number[] {
    const figure = read(line.cell(index));
    const withExtras = (amount: number) => amount + readOnce(line, 'costs') + readOnce(line, 'tax');
    // The total below a member's quantities may be what they cost.
    if (shares.includes(index))
      return [line.amount ?? 0, withExtras(line.amount ?? 0)].map((amount) => (amount * figure) / addShares(line));
    const meaning = moneyMeanings.find((candidate) => table.columns[candidate]?.includes(index));
    const once = meaning ? readOnce(line, meaning) : figure;
    // An action's own row can stand above its members' rows, with their sum.
    return [once, withExtras(once), line.text('member') || !table.has('member') ? figure : 0];
  }
  return { currency, decimals, columns, read, amountOf, mayCountAs };
}
