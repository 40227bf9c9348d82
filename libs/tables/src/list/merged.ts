// A cell that is merged over several rows counts for each of them. One that is merged sideways stays in its first column.
import { sortBy } from 'es-toolkit';
import { textIn, type Cell, type Merged } from '../cell';
import { withCell } from '../with-cell';
import { listUsedColumns } from './columns';
import type { ListKind } from './kind';
import type { ListLine, ListTable } from './table';

type Kind<Meaning extends string> = Pick<ListKind<Meaning, unknown, unknown>, 'meanings' | 'needs' | 'countsOnce'>;

const isFigure = (cell: Cell): boolean => /^\P{L}?\s?[\d.,]+\s?\D{0,4}$/u.test(textIn(cell));

/**
 * Copies each cell that is merged over several rows into the lower ones of those rows. It leaves out the columns that
 * count only once, such as an amount that was paid. It also leaves out totals, and rows that have no entry of their own
 * and only continue the row above.
 * @param merged has the last row of each merged cell, by its first row and its column's index
 */
export function fillMerged<Meaning extends string>(kind: Kind<Meaning>, table: ListTable<Meaning>, merged: Merged) {
  const columnsFor = (meanings: readonly Meaning[] = []) => meanings.flatMap((meaning) => table.columns[meaning] ?? []);
  const usedColumns = listUsedColumns(kind, table);
  const columnsCountedOnce = columnsFor(kind.countsOnce);
  const neededColumns = columnsFor(kind.needs.flat());
  const entryColumns = columnsCountedOnce.length > 0 ? columnsCountedOnce : usedColumns;
  const isEntry = (line: ListLine<Meaning>) => !line.isTotal && entryColumns.some((index) => line.text(index) !== '');
  const lines = sortBy([...table.lines, ...table.leftOut], ['row']);
  const entries = new Set(lines.filter(isEntry));
  for (const index of usedColumns.filter((column) => !columnsCountedOnce.includes(column))) {
    let mergedAbove: { readonly cell: Cell; readonly lastRow: number } = { cell: '', lastRow: 0 };
    for (const line of lines) {
      const lastRow = merged.get(`${line.row} ${index}`);
      if (lastRow) {
        mergedAbove = { cell: line.cell(index), lastRow };
        continue;
      }
      const isCovered = line.row <= mergedAbove.lastRow && line.text(index) === '';
      if (!isCovered || !entries.has(line)) continue;
      line.cells = withCell(line.cells, index, mergedAbove.cell);
      // One price may be for both rows together, such as for a name with its description below. So it gets a warning.
      if (neededColumns.includes(index) && isFigure(mergedAbove.cell)) line.doubt('MERGED_FIGURE', index);
    }
  }
}
