// Finds the tables in the sheets of a list, by their headings.
import { maxBy, memoize } from 'es-toolkit';
import { isFilled, type Cell, type Line, type Rows } from '../cell';
import { writtenDay } from '../day';
import type { Language } from '../figure';
import {
  groupColumnsByMeaning,
  countExactMeanings,
  countMeanings,
  headingMatcher,
  findHeadingLanguage,
  type Columns,
  type Match,
} from '../headings';

/** A table as its headings propose it. */
export interface FoundTable<Meaning extends string> {
  /** Empty for a text. */
  readonly sheet: string;
  /** The text of the sheet above the headings. */
  readonly title: string;
  /** The rows between the table before, if there is one, and the headings. */
  readonly above: readonly Line[];
  /** The language of most headings. */
  readonly language: Language;
  /** Row 0, without cells, if the table has no headings. */
  readonly heading: Line;
  /** Whether the person chose the row of the headings. */
  readonly isChosen?: boolean;
  /** The columns whose headings have no unknown words, by their meanings. */
  readonly columns: Columns<Meaning>;
  /** The columns whose headings have a known word among unknown ones. Their meanings are only guesses. */
  readonly proposed: Columns<Meaning>;
  /** The rows below the headings, without empty ones. */
  readonly lines: readonly Line[];
}

type MatchCell = (cell: Cell) => Match | undefined;

/**
 * Finds the tables in one sheet. `headingRow` is the number of the row that the person chose as the headings of the
 * sheet's first table. It is 0 if the person said that this table has no headings.
 */
export type TableFinder<Meaning extends string> = (
  sheet: string,
  rows: Rows,
  headingRow?: number,
) => FoundTable<Meaning>[];

/** Gives the function that finds the tables of one sheet. There is always one, even if no heading is known. */
export function tableFinder<Meaning extends string>(kind: string): TableFinder<Meaning> {
  const matchCell = memoize(headingMatcher(kind));
  return (sheet, rows, headingRow) => {
    const sheetLines = rows.map((cells, index) => ({ row: index + 1, cells }));
    const titles: Cell[] = [];
    return findStarts(rows, matchCell, headingRow).map((start, index, starts) => {
      const tableLines = sheetLines.slice(start, starts[index + 1]);
      const isChosen = index === 0 && headingRow !== undefined;
      // The index is -1 if the table has no headings.
      const headingIndex = isChosen
        ? headingRow - 1
        : (findKnownHeadings(rows.slice(start, starts[index + 1]), matchCell) ?? findOtherHeadings(tableLines));
      const heading = tableLines[headingIndex] ?? { row: 0, cells: [] };
      const above = tableLines.slice(0, Math.max(0, headingIndex));
      titles.push(...above.flatMap(({ cells }) => cells.filter(isFilled)).slice(0, 200));
      const lines = tableLines.slice(headingIndex + 1).filter((line) => hasOwnContent(line, heading));
      const matches = heading.cells.map(matchCell);
      const title = titles.slice(0, 200).join(' \n ');
      // A heading is "whole" if it has no unknown words. Other matches only propose a meaning.
      const columns = groupColumnsByMeaning<Meaning>(
        matches.map((cellMatch) => (cellMatch?.isWhole ? cellMatch : undefined)),
      );
      const proposed = groupColumnsByMeaning<Meaning>(
        matches.map((cellMatch) => (cellMatch?.isWhole ? undefined : cellMatch)),
      );
      return {
        sheet,
        title,
        above,
        heading,
        isChosen,
        lines,
        language: findHeadingLanguage(matches),
        columns,
        proposed,
      };
    });
  };
}

/** Whether a line is neither empty nor a copy of the headings, which may be repeated on each page. */
const hasOwnContent = ({ cells }: Line, heading: Line): boolean =>
  cells.some((cell, column) => cell !== (heading.cells[column] ?? '')) && cells.some(isFilled);

/** Whether a cell has a workbook's number, a date, or seven digits or more. Few headings have one. */
const isNumberOrDay = (cell: Cell) => typeof cell === 'number' || /\d(?:\D?\d){6}/.test(cell) || writtenDay(cell);

const countFilled = (cells: readonly Cell[]): number => cells.filter(isFilled).length;

const hasDigit = (cell: Cell | undefined): boolean => /\d/.test(`${cell}`);

/**
 * Whether a row has headings although one of its cells has a figure, such as the number of an account. It needs three
 * exactly known headings. An entry could have such words too, but has its digits in the same columns as the next one.
 */
function hasHeadingsBesideFigure(rows: Rows, index: number, matchCell: MatchCell): boolean {
  const cells = rows[index] ?? [];
  const below = rows.slice(index + 1, index + 10).find((row) => countFilled(row) > 1);
  if (!below || cells.every((cell, column) => hasDigit(cell) === hasDigit(below[column]))) return false;
  // Matching is slow, so only the first and the last figure are looked for.
  const isFigure = (cell: Cell) => hasDigit(cell) && (isNumberOrDay(cell) || !matchCell(cell));
  return cells.findIndex(isFigure) === cells.findLastIndex(isFigure) && countExactMeanings(cells.map(matchCell)) >= 3;
}

/**
 * Returns the index of each table's first row. A sheet can have several tables, such as one for each month. A row with
 * other headings than the previous table's begins a new table.
 */
function findStarts(rows: Rows, matchCell: MatchCell, headingRow: number | undefined): number[] {
  const firstSearched = countChosenRows(rows, headingRow);
  let lastHeadings = rows[firstSearched - 1]?.join('|') ?? '';
  const headingIndexes: number[] = [];
  for (const [index, cells] of rows.entries()) {
    if (index < firstSearched) continue;
    const text = cells.join('|');
    if (text === lastHeadings) continue;
    // A heading rarely begins with a digit or a sign, or has three digits in a row. Such a row must follow a gap.
    const hasFigure = /(^|\|)[\d+-]|\d{3}/.test(text) || cells.some(isNumberOrDay);
    const followsGap = () => countFilled(rows[index - 1] ?? []) < 2;
    if (hasFigure && !(followsGap() && hasHeadingsBesideFigure(rows, index, matchCell))) continue;
    // A row of headings needs two known meanings. Below the first headings, and in a row with digits, only cells that
    // exactly equal a known heading count.
    const count = lastHeadings !== '' || /\d/.test(text) ? countExactMeanings : countMeanings;
    if (count(cells.map(matchCell)) < 2) continue;
    lastHeadings = text;
    headingIndexes.push(index);
  }
  const laterHeadings = firstSearched > 0 ? headingIndexes : headingIndexes.slice(1);
  // What stands alone above headings is their title, and belongs to their table.
  const laterStarts = laterHeadings.map((headingIndex) => {
    let start = headingIndex;
    while (start > firstSearched && countFilled(rows[start - 1] ?? []) < 2) start--;
    return start;
  });
  return [0, ...laterStarts];
}

/** Counts the rows up to the chosen headings. If the person chose none (0), it counts up to the first filled row. */
function countChosenRows(rows: Rows, headingRow: number | undefined): number {
  if (headingRow === undefined) return 0;
  return headingRow || rows.findIndex((cells) => cells.some(isFilled)) + 1;
}

/** The index of the row with the most known headings, at least two, among the first 100. */
function findKnownHeadings(rows: Rows, matchCell: MatchCell): number | undefined {
  const candidates = rows.slice(0, 100).flatMap((cells, index) => {
    if (cells.some(isNumberOrDay) && !hasHeadingsBesideFigure(rows, index, matchCell)) return [];
    const matches = cells.map(matchCell);
    // A row of names, such as "Village Mill", can contain as many known words. Whole headings count more.
    return countMeanings(matches) < 2 ? [] : { index, score: countMeanings(matches) + countExactMeanings(matches) / 2 };
  });
  return maxBy(candidates, ({ score }) => score)?.index;
}

/**
 * Guesses the row of headings if no heading is known. Returns the index of the first row that is about as wide as the
 * table, since a letterhead is narrower. Returns -1 if that row has figures, or if no row has several cells.
 */
function findOtherHeadings(lines: readonly Line[]): number {
  const widths = lines.slice(0, 200).map(({ cells }) => countFilled(cells));
  const widthsOfWideRows = widths.filter((width) => width > 1).sort((left, right) => left - right);
  const medianWidth = widthsOfWideRows[Math.floor(widthsOfWideRows.length / 2)];
  if (medianWidth === undefined) return -1;
  const first = widths.findIndex((width) => width >= Math.max(2, medianWidth * 0.7));
  return lines[first]?.cells.some((cell) => isNumberOrDay(cell) || /^[\d.,\s-]+$/.test(`${cell}`)) ? -1 : first;
}
