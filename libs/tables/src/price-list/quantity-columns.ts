// A column such as "Quantity" can have the size of the case, the content of a unit, or something else such as an order.
// If it were ignored, "500" beside "g" would sell one gram for the price of the packet. So a preview asks.
import { columnName } from '../choices';
import { wordsOf } from '../headings';
import { countsRows } from './codes';
import { estimateFigure } from './figures';
import { isSmallMeasure } from './goods';
import { findUnusedColumns, type PriceTable } from './meanings';
import { means } from './words';

const hasFigures = (table: PriceTable, meaning: 'pack' | 'content'): boolean =>
  table.hasMostly(meaning, (text) => /[1-9]/.test(text));

function mayHaveQuantities(table: PriceTable, index: number): boolean {
  const heading = table.headingOf(index);
  const isNamed = means(heading, 'count') && !/^n(?:o|umber)$/.test(wordsOf(heading));
  const isBeforeGrams =
    table.columns.unit?.includes(index + 1) &&
    !hasFigures(table, 'content') &&
    table.lines.some((line) => isSmallMeasure(line.text('unit')));
  if (!isBeforeGrams && (!isNamed || hasFigures(table, 'pack'))) return false;
  const figures = table.cells(index).map((cell) => estimateFigure(cell));
  const isMostlyFilled = figures.filter((figure) => figure > 0).length * 2 > table.lines.length;
  return isMostlyFilled && figures.some((figure) => figure !== 1) && !countsRows(table, index);
}

/** Asks what the unused columns with quantities mean, and gives them that meaning. */
export function settleQuantityColumns(table: PriceTable, isPreview = false): void {
  const { report } = table;
  for (const index of findUnusedColumns(table)) {
    const heading = table.headingOf(index);
    const code = `QUANTITY_IN:${wordsOf(heading).slice(0, 40)}`;
    if (!(isPreview || report.given(code)) || !mayHaveQuantities(table, index)) continue;
    const values = { heading: heading || columnName(index), text: `${table.cells(index)[0]}` };
    const answer = report.ask(code, ['CASE', 'CONTENT', 'IGNORE'], values);
    if (answer === 'CASE') table.columns = { ...table.columns, pack: [index] };
    if (answer === 'CONTENT') table.columns = { ...table.columns, content: [index] };
  }
}
