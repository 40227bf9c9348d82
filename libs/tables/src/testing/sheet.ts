// Lays a known list out on a sheet, as people and their programs do.
import { columnName, type ColumnChoice } from '../choices';
import type { Dice } from './dice';
import type { KnownList, Value } from './known-list';

/** A row of the sheet. Only the rows with a line of the list have `gives`. */
export interface SheetRow {
  readonly cells: readonly Value[];
  readonly gives?: readonly string[];
}

interface Sheet {
  readonly rows: readonly SheetRow[];
  /** What each column really contains. */
  readonly columns: readonly ColumnChoice[];
}

export function drawSheet(list: KnownList, dice: Dice): Sheet {
  const order = drawOrder(list.columns.length, dice);
  const margin = dice.has('an empty first column') ? [''] : [];
  const arrange = (cells: readonly Value[]) => [...margin, ...order.map((index) => cells[index] ?? '')];
  const heading = { cells: arrange(drawHeadings(list, dice)) };
  const lines = withFailedFormula(list.lines, dice).map((line): SheetRow => ({ ...line, cells: arrange(line.cells) }));
  if (dice.has('an empty row')) lines.splice(dice.whole(0, lines.length), 0, { cells: [] });
  if (dice.has('headings again on a new page')) lines.splice(dice.whole(1, lines.length), 0, heading);
  const letterhead = dice.has('a letterhead') ? ['Valley Cooperative', 'Mill Road 12, Ambo', ''] : [];
  const title = [...letterhead, ...(list.title ?? [])].map((text) => ({ cells: [text] }));
  return {
    rows: [...title, heading, ...lines, ...(dice.has('empty rows at the end') ? [{ cells: [] }, { cells: [] }] : [])],
    columns: order.map((index, at) => ({
      column: columnName(margin.length + at),
      meaning: list.columns[index]!.meaning,
    })),
  };
}

function drawOrder(count: number, dice: Dice): number[] {
  const order = Array.from({ length: count }, (_, index) => index);
  if (!dice.has('columns in another order')) return order;
  return Array.from({ length: count }, () => order.splice(dice.whole(0, order.length - 1), 1)[0]!);
}

function drawHeadings({ columns }: KnownList, dice: Dice): string[] {
  const headings = columns.map(({ heading }) => heading);
  if (dice.hasUnclear('an unknown heading')) headings[dice.whole(0, headings.length - 1)] = 'Kolom';
  return dice.has('headings in capitals') ? headings.map((heading) => heading.toUpperCase()) : headings;
}

/** One figure is replaced by what a spreadsheet shows in its place. */
function withFailedFormula(lines: KnownList['lines'], dice: Dice): KnownList['lines'] {
  const places = lines.flatMap(({ cells }, row) =>
    cells.flatMap((cell, column) => (typeof cell === 'object' && 'figure' in cell ? [{ row, column }] : [])),
  );
  if (places.length === 0 || !dice.hasUnclear('a failed formula')) return lines;
  const { row, column } = dice.pick(places);
  const error = dice.pick(['#DIV/0!', '#REF!', '#N/A', '#WERT!', '########', 'Err:502']);
  return lines.with(row, { ...lines[row]!, cells: lines[row]!.cells.with(column, error) });
}
