// Tells the rows of actions in an imported list from notes, unused rows of a template, and legends.
// A list names its participants in one of three ways: one in each row (`member`), a column for each (`share`), or all
// in one cell (`sharedBy`). `outlay` is what one member paid, and `end` is a meter's reading after a use.
import { isFilled } from '../cell';
import { isBlank, isDitto, isZero } from './figures';
import { figureMeanings, moneyMeanings, type Line, type Table } from './meanings';
import { isTick, saysNo } from './ticks';

/** Whether a row is a note or a heading between the actions, such as "March". */
export function isNote(line: Line): boolean {
  const { date = [], title = [] } = line.table.columns;
  const hasDateAndTitle = line.text(date[0]) && line.text(title[0]);
  const figures = line.table.columnsFor(...figureMeanings, 'end', 'share', 'outlay');
  return !hasDateAndTitle && ['member' as const, ...figures].every((at) => isBlank(line.text(at)));
}

/**
 * Whether a row was prepared and never used. It lacks a title or a date, and has at most a price. `first` is the first
 * row of its action, which may have the title and date for all.
 */
export function isUnused(line: Line, first: Line, memberColumns: readonly number[]): boolean {
  const { table } = line;
  const hasTitle = !isDitto((line.text('member') ? first : line).text('title'));
  // A list with a column for each member may name all goods in advance, so a title without a date proves no use.
  const mayBePrefilled = table.has('share') && !table.has('member') && !first.text('date');
  if (hasTitle && !mayBePrefilled) return false;
  const saysNothing = (text: string) => isZero(text) || saysNo(text) || (!hasTitle && isTick(text));
  // Beside a cell of names, a price may be the whole cost, so it shows that the row is used.
  const price = table.has('sharedBy') ? 'price' : undefined;
  const measure = table.has('quantity') ? 'quantity' : 'end';
  return ([measure, 'moreQuantity', price, ...moneyMeanings, ...memberColumns] as const).every((at) =>
    saysNothing(line.text(at)),
  );
}

/** Finds a legend below the last row with participants, such as an app's categories. It begins with headings. */
export function findLegend(table: Table, lines: readonly Line[]): Set<Line> {
  const rest = lines.slice(lines.findLastIndex((line) => line.text('sharedBy')) + 1);
  const [first] = rest;
  if (!first || !table.has('sharedBy')) return new Set();
  const hasHeadings =
    first.cells.filter(isFilled).length > 1 && first.text('amount') && !/\d/.test(first.cells.join(''));
  if (!hasHeadings) return new Set();
  table.report.note('OTHER_TABLE', { sheet: table.sheet, row: first.row });
  return new Set(rest);
}
