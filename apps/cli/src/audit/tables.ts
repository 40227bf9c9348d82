// Prints the tables of the audit commands in a terminal, or saves them as CSV files. A row can have `entries`: the
// numbers of the events in the log from which its figures follow. They are shown in a last column.
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { range } from 'es-toolkit';
import type { FigureTable, FigureTableRow } from '@jointly/audit';
import { oneLine } from '@jointly/kernel';
import { writeCsvRow, type SheetCell, type SheetRow } from '@jointly/tables';
import { Failure } from '@jointly/terminal';

/** A terminal shows only so many numbers of entries in a row. A CSV file has all. */
const maxShownEntries = 6;

/** A heading is broken into lines of its column's width, but of no fewer characters than this. */
const minHeadingWidth = 10;

/** Returns the headings and the rows, with a column for the numbers of entries if any row has some. */
function listCells({ columns, rows }: FigureTable, maxEntries: number): { head: string[]; body: SheetRow[] } {
  if (!rows.some(({ entries }) => entries?.length)) return { head: [...columns], body: rows.map(({ cells }) => cells) };
  const listEntries = ({ entries = [] }: FigureTableRow) =>
    entries.slice(0, maxEntries).join(' ') +
    (entries.length > maxEntries ? ` and ${entries.length - maxEntries} more` : '');
  return { head: [...columns, 'Entries'], body: rows.map((row) => [...row.cells, listEntries(row)]) };
}

/** A name could contain characters that a terminal obeys. `oneLine` removes them. */
function toText(cell: SheetCell): string {
  if (typeof cell !== 'object' || cell === null) return oneLine(String(cell ?? ''));
  return 'day' in cell ? cell.day : cell.amount;
}

const isFigure = (cell: SheetCell): boolean =>
  typeof cell === 'number' || (typeof cell === 'object' && cell !== null && 'amount' in cell);

const findWidest = (texts: readonly string[]): number => texts.reduce((width, text) => Math.max(width, text.length), 0);

function wrap(text: string, width: number): string[] {
  const lines: string[] = [];
  for (const word of text.split(' ')) {
    const longerLine = `${lines.at(-1)} ${word}`;
    if (lines.length > 0 && longerLine.length <= width) lines[lines.length - 1] = longerLine;
    else lines.push(word);
  }
  return lines;
}

function layOutColumn(heading: string, cells: readonly SheetCell[]) {
  const texts = cells.map(toText);
  const headingLines = wrap(heading, Math.max(minHeadingWidth, findWidest(texts)));
  const width = findWidest([...headingLines, ...texts]);
  const hasFigures = cells.some(isFigure);
  const pad = (text = '') => (hasFigures ? text.padStart(width) : text.padEnd(width));
  return { headingLines, texts, width, pad };
}

function drawGrid(table: FigureTable): string[] {
  if (table.rows.length === 0) return table.columns.length > 0 ? ['None.'] : [];
  const { head, body } = listCells(table, maxShownEntries);
  const columns = head.map((heading, index) =>
    layOutColumn(
      heading,
      body.map((cells) => cells[index]),
    ),
  );
  const drawLine = (select: (column: (typeof columns)[number]) => string | undefined) =>
    columns
      .map((column) => column.pad(select(column)))
      .join('  ')
      .trimEnd();
  const headingHeight = Math.max(...columns.map(({ headingLines }) => headingLines.length));
  return [
    ...range(-headingHeight, 0).map((line) => drawLine(({ headingLines }) => headingLines.at(line))),
    drawLine(({ width }) => '-'.repeat(width)),
    ...body.map((_, row) => drawLine(({ texts }) => texts[row])),
  ];
}

export function printTables(tables: readonly FigureTable[]): void {
  for (const table of tables)
    console.log([oneLine(table.title), ...table.notes, '', ...drawGrid(table), ''].join('\n'));
}

/**
 * Writes a file for each table, and prints its path and its notes.
 * @param suffix ends each file's name, which is the only place that says what the figures are for
 * @throws Failure
 */
export function saveTables(tables: readonly FigureTable[], folder: string, suffix: string): void {
  for (const table of tables) {
    const file = table.columns.length > 0 && saveTable(table, join(folder, `${table.id}${suffix}.csv`));
    console.log(
      [`${oneLine(table.title)}: ${file || 'no file'}`, ...table.notes.map((note) => `  ${note}`)].join('\n'),
    );
  }
}

function saveTable(table: FigureTable, file: string): string {
  const { head, body } = listCells(table, Infinity);
  try {
    mkdirSync(dirname(file), { recursive: true });
    // Without the byte order mark, Excel misreads letters with accents.
    writeFileSync(file, `\uFEFF${[head, ...body].map((row) => writeCsvRow(row, '.')).join('')}`);
  } catch (error) {
    throw new Failure(`${file} can’t be written: ${(error as Error).message}. Name another folder.`);
  }
  return file;
}
