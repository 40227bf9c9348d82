// Reads the lines of one table, after the checks that hold for every kind of list.
import { textIn } from '../cell';
import { askAboutUnclearColumns, listUsedColumns } from './columns';
import type { ListKind } from './kind';
import { Unanswered, unlessUnanswered } from './report';
import { endOfLine, type ListLine, type ListTable } from './table';

/** What spreadsheets show for a formula that failed, in any language: #DIV/0!, #NAME?, #N/A, Err:502. */
const failedFormula = /^(?:#[¡¿]?[\p{Lu}\d/_.]+[!?]|#N[/.]?[ABDV]\.?|Err:\d{3})$/u;

/**
 * Reads each line, and stores the result in the line. The reading of a line ends early by a throw. `Unanswered` means
 * that the line waits for the person's answer to a question. `endOfLine` comes from `line.refuse` and `line.skip`,
 * which have set the line's status already.
 */
export function readLines<Meaning extends string, Value, Known>(
  kind: ListKind<Meaning, Value, Known, unknown>,
  table: ListTable<Meaning>,
  known: Known,
): void {
  // `readLine` is undefined if a question about the whole table is open.
  const readLine = table.hasOpenGroup ? undefined : unlessUnanswered(() => kind.rowReader(table, known));
  // A fault, such as two tables side by side, says more than a question about their columns.
  const hasColumnQuestion = table.report.faults.length === 0 && askAboutUnclearColumns(kind, table);
  if (hasColumnQuestion || !readLine) {
    for (const line of table.lines) line.wait();
    return;
  }
  const usedColumns = listUsedColumns(kind, table);
  const checkWidth = widthChecker(table, usedColumns);
  for (const line of table.lines as ListLine<Meaning, Value>[])
    tryLines([line], () => {
      const failedColumn = usedColumns.find((index) => failedFormula.test(line.text(index)));
      if (failedColumn !== undefined && !line.isTotal) throw line.refuse('FAILED_FORMULA', failedColumn);
      if (!line.isTotal) checkWidth(line);
      line.value = readLine(line);
    });
}

/** Runs a step that may refuse or skip one of these lines, or make them all wait. It then has no result. */
export function tryLines<Result>(lines: readonly ListLine<string>[], step: () => Result): Result | undefined {
  try {
    return step();
  } catch (error) {
    if (error instanceof Unanswered) for (const line of lines) line.wait(error.remark);
    else if (error !== endOfLine) throw error;
    return undefined;
  }
}

/**
 * Returns the function that checks a line for a cell behind the last heading. Such a cell can come from a separator
 * within a value, as in 1,280.06. The row is then longer than the headings. If a spreadsheet has saved the list since,
 * all rows are equally long, and the sign is that only a few rows have such a cell.
 */
function widthChecker<Meaning extends string>(table: ListTable<Meaning>, usedColumns: readonly number[]) {
  const { heading, lines, chosen } = table;
  const lengths = lines.map(({ cells }) => cells.length).sort((left, right) => left - right);
  // Without headings, the table is as wide as its median line. It may have no lines either.
  const medianLength = lengths[Math.floor((lengths.length - 1) / 2)] ?? 0;
  const width = heading.cells.length || medianLength;
  const hasHeadings = heading.row > 0;
  const lastExpectedColumn = hasHeadings ? heading.cells.findLastIndex(textIn) : width - 1;
  const lastColumn = Math.max(lastExpectedColumn, ...usedColumns, ...chosen.keys());
  const findExtraCell = ({ cells }: ListLine<Meaning>) =>
    cells.findIndex((cell, index) => index > lastColumn && cell !== '');
  const areExtraCellsRare = lines.filter((line) => findExtraCell(line) >= 0).length * 2 <= lines.length;
  return (line: ListLine<Meaning>): void => {
    const extraColumn = findExtraCell(line);
    if (extraColumn < 0) return;
    const isTooLong = line.cells.length > width;
    const isExtraCellFigure = /^[\d.,]+$/.test(line.text(extraColumn));
    const mayBeSplit = isTooLong || (areExtraCellsRare && isExtraCellFigure);
    if (mayBeSplit && line.ask('EXTRA_CELL', ['IGNORE', 'CORRECT'], extraColumn) !== 'IGNORE')
      throw line.refuse('EXTRA_CELL', extraColumn);
    if (areExtraCellsRare || isTooLong) line.doubt('UNUSED_CELL', extraColumn);
  };
}
