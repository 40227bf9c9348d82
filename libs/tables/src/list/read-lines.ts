// Reads the lines of one table, after the checks that hold for every kind of list.
import { textIn } from '../cell';
import { askAboutUnclearColumns, listUsedColumns } from './columns';
import type { ListKind } from './kind';
import { Unanswered, unlessUnanswered } from './report';
import { endOfLine, type ListLine, type ListTable } from './table';

/** What spreadsheets show for a formula that failed, in any language: #DIV/0!, #NAME?, #N/A, Err:502. */
const failedFormula = /^(?:#[¡¿]?[\p{Lu}\d/_.]+[!?]|#N[/.]?[ABDV]\.?|Err:\d{3})$/u;

export function readLines<Meaning extends string, Value, Known>(
  kind: ListKind<Meaning, Value, Known, unknown>,
  table: ListTable<Meaning>,
  known: Known,
): void {
  const read = unlessUnanswered(() => kind.rowReader(table, known));
  // A fault, such as two tables side by side, says more than a question about their columns.
  if ((table.report.faults.length === 0 && askAboutUnclearColumns(kind, table)) || !read) {
    for (const line of table.lines) line.wait();
    return;
  }
  const used = listUsedColumns(kind, table);
  const checkWidth = widthChecker(table, used);
  for (const line of table.lines as ListLine<Meaning, Value>[])
    try {
      const failed = used.find((index) => failedFormula.test(line.text(index)));
      if (failed !== undefined && !line.isTotal) throw line.refuse('FAILED_FORMULA', failed);
      if (!line.isTotal) checkWidth(line);
      line.value = read(line);
    } catch (error) {
      if (error instanceof Unanswered) line.wait(error.remark);
      else if (error !== endOfLine) throw error;
    }
}

/**
 * A separator within a cell, as in 1,280.06, makes a cell too many. The row is then longer than the headings. If a
 * spreadsheet has saved the list since, all rows are as long, and only a few have something behind the last heading.
 */
function widthChecker<Meaning extends string>(table: ListTable<Meaning>, used: readonly number[]) {
  const { heading, lines, chosen } = table;
  const lengths = lines.map(({ cells }) => cells.length).sort((left, right) => left - right);
  // Without headings, the table is as wide as its median line. It may have no lines either.
  const width = heading.cells.length || (lengths[Math.floor((lengths.length - 1) / 2)] ?? 0);
  const lastColumn = Math.max(
    heading.row > 0 ? heading.cells.findLastIndex(textIn) : width - 1,
    ...used,
    ...chosen.keys(),
  );
  const findExtraCell = ({ cells }: ListLine<Meaning>) =>
    cells.findIndex((cell, index) => index > lastColumn && cell !== '');
  const isRare = lines.filter((line) => findExtraCell(line) >= 0).length * 2 <= lines.length;
  return (line: ListLine<Meaning>): void => {
    const extra = findExtraCell(line);
    if (extra < 0) return;
    const mayBeSplit = line.cells.length > width || (isRare && /^[\d.,]+$/.test(line.text(extra)));
    if (mayBeSplit && line.ask('EXTRA_CELL', ['IGNORE', 'CORRECT'], extra) !== 'IGNORE')
      throw line.refuse('EXTRA_CELL', extra);
    if (isRare || line.cells.length > width) line.doubt('UNUSED_CELL', extra);
  };
}
