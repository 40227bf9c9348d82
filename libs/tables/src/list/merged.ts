// A cell that is merged over several rows counts for each of them. One that is merged sideways stays in its first column.
import { sortBy } from 'es-toolkit';
import { textIn, type Cell, type Merged } from '../cell';
import { withCell } from '../with-cell';
import { listUsedColumns } from './columns';
import type { ListKind } from './kind';
import type { ListLine, ListTable } from './table';

type Kind<Meaning extends string> = Pick<ListKind<Meaning, unknown, unknown>, 'meanings' | 'needs' | 'countsOnce'>;

const isFigure = (cell: Cell): boolean => /^\P{L}?\s?[\d.,]+\s?\D{0,4}$/u.test(textIn(cell));

/** Fills the rows below merged cells. A row without a used cell of its own only continues the one above. */
export function fillMerged<Meaning extends string>(kind: Kind<Meaning>, table: ListTable<Meaning>, merged: Merged) {
  const columnsFor = (meanings: readonly Meaning[] = []) => meanings.flatMap((meaning) => table.columns[meaning] ?? []);
  const used = listUsedColumns(kind, table);
  const countedOnce = columnsFor(kind.countsOnce);
  const needed = columnsFor(kind.needs.flat());
  const isEntry = (line: ListLine<Meaning>) =>
    !line.isTotal && (countedOnce.length > 0 ? countedOnce : used).some((index) => line.text(index) !== '');
  const lines = sortBy([...table.lines, ...table.leftOut], ['row']);
  const entries = new Set(lines.filter(isEntry));
  for (const index of used.filter((column) => !countedOnce.includes(column))) {
    let above: { readonly cell: Cell; readonly lastRow: number } = { cell: '', lastRow: 0 };
    for (const line of lines) {
      const lastRow = merged.get(`${line.row} ${index}`);
      if (lastRow) above = { cell: line.cell(index), lastRow };
      else if (line.row <= above.lastRow && entries.has(line) && line.text(index) === '') {
        line.cells = withCell(line.cells, index, above.cell);
        // One price may be for both rows together, such as for a name with its description below.
        if (needed.includes(index) && isFigure(above.cell)) line.doubt('MERGED_FIGURE', index);
      }
    }
  }
}
