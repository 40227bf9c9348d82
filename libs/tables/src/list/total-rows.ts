// Checks an imported list against its own rows of totals. Any total that fits counts as a passed check. One that
// differs is reported only if it must be its column's sum, so that nobody is asked without a reason.
// A total's "label" is what it says beside the word: "paid" for "Total paid", "" for "Total", and undefined without
// such a word. `column.doubt` notes a figure that a total may or may not include, and that can so explain a difference.
import { memoize, round } from 'es-toolkit';
import { writtenDay } from '../day';
import { writtenFigure } from '../figure';
import { namesMeasure } from '../units';
import type { Sums } from './kind';
import { tryLines } from './read-lines';
import { SummedColumn } from './summed-column';
import { isNoEntry, listAllLines } from './sums';
import type { ListLine, ListTable } from './table';
import type { Corrections } from './tables';
import { readTotalLabel } from './totals';

type Line = ListLine<string>;

interface Total {
  readonly line: Line;
  readonly sums: Sums<string>;
  /** Whether it must be its column's sum, so that a difference is reported. */
  readonly isBinding: boolean;
  /** Its figures. `border` is its place among the sections of that column. */
  readonly cells: readonly { index: number; column: SummedColumn; border: number }[];
}

const isSkippedAsTotal = ({ remarks }: Line): boolean => remarks[0]?.code === 'TOTAL';

const isTotal = (line: Line | undefined): boolean =>
  line?.status === 'SKIPPED' && isNoEntry(line) && (isSkippedAsTotal(line) || readTotalLabel(line.cells) !== undefined);

/**
 * Whether a total must be its column's sum. "Total" must, and "Total paid" need not. "Total March" must, unless it
 * stands in a block of totals.
 */
function mustFit(line: Line, above?: Line, below?: Line): boolean {
  const label = readTotalLabel(line.cells);
  // A total below "Total VAT" may include it.
  if (above && isTotal(above) && !mustFit(above)) return false;
  if (!label) return label === '';
  if (label === 'balance') return isSkippedAsTotal(line);
  const isPeriod = /^\d{4}$/.test(label) || writtenDay(`1 ${label.replace(/ \d+$/, '')} 2000`) !== undefined;
  return isPeriod && !isTotal(above) && !isTotal(below);
}

function addLine(column: SummedColumn, line: Line, index: number, sums: Sums<string>, corrections: Corrections): void {
  const figure = sums.read(line.cell(index));
  const original = corrections.get(line.place)?.original;
  if (original) column.doubt(figure - sums.read(original[index] ?? ''));
  if (isNoEntry(line) || line.status === 'LEFT_OUT' || Number.isNaN(figure)) column.doubt(figure);
  // A row that is neither read nor listed is lost, and the total has to show that.
  if (isNoEntry(line) || (line.status === 'TAKEN' && !line.value)) return;
  // A total may add up all cells, only those of imported rows, the rows' money, or what the kind of list allows.
  column.add([figure, line.value ? figure : 0, line.amount ?? 0, ...(sums.mayCountAs?.(line, index) ?? [])]);
}

const saysBalance = /balance|sald[oi]|solde|stand\b|opening|forward|b\/f|vortrag|übertrag/i;

/** Lists the figures of an opening balance, which stands right above the first entry or above the headings. */
const listOpenings = ({ above, lines }: ListTable<string>, { read }: Sums<string>) =>
  [...above, ...lines.slice(0, 1)].flatMap(({ cells }) => (saysBalance.test(cells.join(' ')) ? cells.map(read) : []));

/**
 * Adds a table's entries to the columns' running sums, and returns its totals. Each total ends a section at a "border".
 * It fits if it equals the sum between its border and another one.
 */
function addTable(
  table: ListTable<string>,
  sums: Sums<string>,
  findColumn: (key: string) => SummedColumn,
  corrections: Corrections,
): Total[] {
  const columns = sums.columns.map((index) => ({ index, column: findColumn(`${index} ${table.headingOf(index)}`) }));
  const endSections = () => columns.map((cell) => ({ ...cell, border: cell.column.endSection() }));
  const findMeasure = memoize((text: string) => {
    const words = writtenFigure(text)?.words.replace('+', '');
    return words && !namesMeasure(words, sums) ? words : '';
  });
  const totals = listAllLines(table).flatMap((line, position, lines) => {
    for (const { index, column } of columns) {
      if (sums.read(line.cell(index))) column.measures.add(findMeasure(line.text(index)));
      if (!isTotal(line)) addLine(column, line, index, sums, corrections);
    }
    if (!isTotal(line)) return [];
    // A workbook that was never calculated has the number 0 for its formulas.
    const cells = endSections().filter(({ index }) => /\d/.test(`${line.cell(index) || ''}`));
    return { line, sums, cells, isBinding: mustFit(line, lines[position - 1], lines[position + 1]) };
  });
  endSections();
  return totals;
}

/** Reading 1.000 as a thousand, or the reverse, changes a sum by at least this much. */
const leastErrorOfMark = 999;

/**
 * Asks the person about a total that differs from the sum of the rows. The total may just be out of date, so a program
 * that sent no answer gets a note. It is stopped only if a guessed decimal mark may be the cause.
 */
function contradict({ line, sums }: Pick<Total, 'line' | 'sums'>, index: number, sum: number): void {
  const { report } = line.table;
  // The decimal mark may have been guessed wrongly, and only this question can change it.
  const [text] = report.ambiguousFigures.keys();
  if (text) report.askPerson('DECIMAL_MARK', ['DOT', 'COMMA'], { text, cell: text });
  const difference = Math.abs(Math.abs(sums.read(line.cell(index))) - Math.abs(sum));
  const mayBeMisread = text && !report.given('DECIMAL_MARK') && difference >= leastErrorOfMark;
  if (!mayBeMisread && !report.mayAsk('MISMATCH:TOTAL_ROW')) {
    report.count('TOTAL_ROW', false);
    report.askPerson('MISMATCH:TOTAL_ROW', ['CORRECT', 'IGNORE'], { text: line.text(index) });
    return;
  }
  // `verify` counts a failed check, and asks whether the row is to be corrected or the difference ignored.
  tryLines([line], () => line.verify('TOTAL_ROW', false, index, `${round(sum, 3)}`));
}

/** @param hidesRows whether hidden rows are not read, which a total may include */
export function checkTotals(
  tables: readonly { table: ListTable<string>; sums: Sums<string> | undefined }[],
  corrections: Corrections,
  hidesRows: boolean,
): void {
  const lines = tables.flatMap(({ table }) => table.lines);
  if (!lines.some(isTotal) || lines.some(({ status }) => status === 'WRONG' || status === 'WAITING')) return;
  // A column goes on below a repeated heading, and in the next sheet.
  const findColumn = memoize((_key: string) => new SummedColumn());
  const totals = tables.flatMap(({ table, sums }) => (sums ? addTable(table, sums, findColumn, corrections) : []));
  const currencies = new Set(lines.flatMap((line) => line.text('currency') || []));
  const isComparable = !hidesRows && currencies.size <= 1;
  for (const { line, sums, cells, isBinding } of totals) {
    const results = cells.map(({ index, column, border }) => ({
      index,
      ...column.compare(border, line.cell(index), sums, listOpenings(line.table, sums)),
    }));
    // A subtotal may cover only some of the rows next to it (`fitsSomeRows`). A lone final total must cover all.
    const isOverall = totals.length === 1 && line === lines.at(-1) && !readTotalLabel(line.cells);
    const wrong = results.find(
      ({ fits, isUnclear, fitsSomeRows }) => !fits && !isUnclear && (isOverall || !fitsSomeRows),
    );
    if (wrong && isBinding && isComparable) contradict({ line, sums }, wrong.index, wrong.nearestSum);
    else if (!wrong && results.some(({ fits }) => fits)) line.table.report.count('TOTAL_ROW', true);
  }
}
