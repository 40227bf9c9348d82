// The choices that a person makes when an imported list was not understood: what its columns contain, corrected cells,
// rows to leave out, and answers to questions. This file also describes the columns for the person who chooses.
import { intersection, sortBy } from 'es-toolkit';
import { textIn, type Line, type Rows } from './cell';
import { encodings, type EncodingName } from './decoded';
import { withCell } from './with-cell';

export interface ColumnChoice {
  /** Its letters in a spreadsheet, such as "C". */
  readonly column: string;
  /** What it contains. A word that the kind of list does not know, such as "none", leaves the column out. */
  readonly meaning: string;
}

export interface ListChoices {
  /** The meanings of columns. They apply to the list's first table, and to other tables with the same headings. */
  readonly columns?: readonly ColumnChoice[] | undefined;
  /** New contents of cells, such as "C6", or "Seed!C6" in another sheet. */
  readonly cells?: readonly { readonly cell: string; readonly text: string }[] | undefined;
  /** The places of rows that are not imported, such as "6" or "Seed!6". */
  readonly leftOut?: readonly string[] | undefined;
  readonly answers?: readonly { readonly question: string; readonly answer: string }[] | undefined;
}

/** The encoding that the person chose for a text file. */
export function findChosenEncoding({ answers }: ListChoices): EncodingName | undefined {
  const answer = answers?.find(({ question }) => question === 'ENCODING')?.answer;
  return encodings.find((name) => name === answer?.toLowerCase());
}

/** A column with what it was taken for. */
export interface ListColumn extends ColumnChoice {
  readonly heading: string;
  readonly examples: readonly string[];
}

/** The letters of a column in a spreadsheet: 0 is A, 26 is AA. */
export const columnName = (index: number): string =>
  (index >= 26 ? columnName(Math.floor(index / 26) - 1) : '') + String.fromCharCode(65 + (index % 26));

/** Returns the index of a column from its letters: A is 0, AA is 26. */
export const columnIndex = (letters: string): number =>
  [...letters].reduce((index, letter) => index * 26 + letter.charCodeAt(0) - 64, 0) - 1;

/** Matches the name of a cell, such as "C6" or "Seed!C6". */
export const cellPattern = '^(.{1,60}!)?([A-Z]{1,2})([1-9][0-9]{0,4})$';

/**
 * Returns the rows of a sheet with the person's corrections.
 * @param prefix what stands before the names of this sheet's cells, such as "Seed!". It is empty for the main sheet.
 */
export function applyCellCorrections(rows: Rows, { cells = [] }: ListChoices, prefix = ''): Rows {
  const result = [...rows];
  for (const { cell, text } of cells) {
    const [, sheet = '', letters = '', number] = new RegExp(cellPattern).exec(cell) ?? [];
    const rowIndex = Number(number) - 1;
    const row = result[rowIndex];
    const column = columnIndex(letters);
    if (!row || sheet !== prefix || textIn(row[column]) === text.trim()) continue;
    result[rowIndex] = withCell(row, column, text.trim());
  }
  return result;
}

/** At most this many columns are described, since the person is offered each of them for every meaning. */
const mostColumns = 150;
/** The number of the columns from A to ZZ. The API takes no column beyond ZZ. */
const columnsUpToZz = 702;

/** Returns the first three different texts in a column. */
function firstValues(lines: readonly Line[], index: number): string[] {
  const values = new Set<string>();
  for (const { cells } of lines) {
    if (textIn(cells[index])) values.add(textIn(cells[index]).slice(0, 60));
    if (values.size === 3) break;
  }
  return [...values];
}

/** Lists the columns with a heading or content. If there are too many, the used and the filled ones are preferred. */
export function describeColumns(
  { heading, lines }: { readonly heading: Line; readonly lines: readonly Line[] },
  meaningOf: (index: number) => string | undefined,
): ListColumn[] {
  const width = lines.reduce((most, { cells }) => Math.max(most, cells.length), heading.cells.length);
  const columns = Array.from({ length: Math.min(width, columnsUpToZz) }, (_, index) => ({
    column: columnName(index),
    heading: textIn(heading.cells[index]).slice(0, 60),
    examples: firstValues(lines, index),
    meaning: meaningOf(index) ?? 'none',
  })).filter(({ heading: text, examples }) => text !== '' || examples.length > 0);
  const rank = ({ meaning, examples }: ListColumn) => {
    if (meaning !== 'none') return 0;
    return examples.length > 0 ? 1 : 2;
  };
  return intersection(columns, sortBy(columns, [rank]).slice(0, mostColumns));
}
