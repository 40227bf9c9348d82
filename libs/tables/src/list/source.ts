// The person can say in which sheet and row the headings stand, by answers to `SHEET` and `HEADING_ROW`.
import { memoize } from 'es-toolkit';
import { isFilled, type Rows } from '../cell';
import type { ListChoices } from '../choices';
import { rowText } from './edited-rows';
import { layoutOfCells } from './layout';
import type { Remembered, Source } from './reading';

export interface NamedRows {
  readonly name: string;
  readonly rows: Rows;
}

/** The answers to `SHEET` and `HEADING_ROW`. Without one, Jointly looks for the table. */
export type Start = Source['chosen'];

/** An answer has 30 characters at most, so a sheet with a longer name is chosen by its position, such as "#2". */
const toSheetKey = ({ name }: NamedRows, index: number): string =>
  name.length <= 30 && name === name.trim() ? name : `#${index + 1}`;

export const findSheet = <Sheet extends NamedRows>(sheets: readonly Sheet[], key: string | undefined) =>
  sheets.find((sheet, index) => toSheetKey(sheet, index) === key);

export function readChosenStart({ answers = [] }: ListChoices): Start {
  const answerTo = (code: string) => answers.find(({ question }) => question === code)?.answer || undefined;
  return { sheet: answerTo('SHEET'), row: answerTo('HEADING_ROW') };
}

const mostRowsSearched = 200;

/**
 * Returns the numbers of a sheet's first rows, by their "layout": the hash by which headings are recognised. Of rows
 * with the same layout, the topmost is kept.
 */
export function rowsByLayout({ rows }: NamedRows): Map<string | undefined, number> {
  const entries = rows.slice(0, mostRowsSearched).map((cells, index) => [layoutOfCells(cells), index + 1] as const);
  // A map keeps the last of several entries with one key.
  return new Map(entries.toReversed());
}

/**
 * Completes the person's answers with the sheet and the row that were chosen for the latest earlier list with the same
 * headings. The headings are searched for, since they may stand in another row in this list.
 * @param usualSheet returns the sheet that is read if none is chosen
 */
export function withRecalled(
  answeredStart: Start,
  remembered: readonly Remembered[],
  sheets: readonly NamedRows[],
  usualSheet: () => NamedRows,
): Start {
  if (answeredStart.row) return answeredStart;
  const wasEverChosen = remembered.map(readChosenStart).some(({ sheet, row }) => sheet || row);
  if (!wasEverChosen) return answeredStart;
  const indexRows = memoize(rowsByLayout);
  for (const earlier of remembered) {
    const earlierStart = readChosenStart(earlier);
    const key = answeredStart.sheet ?? earlierStart.sheet;
    const sheet = key ? findSheet(sheets, key) : usualSheet();
    const row = sheet && indexRows(sheet).get(earlier.layout);
    if (!row) continue;
    const wasRowChosen = earlierStart.row !== undefined;
    return { sheet: key, row: wasRowChosen ? `${row}` : undefined };
  }
  return answeredStart;
}

/** The number of the chosen row, or 0 for a table without headings. Undefined if the sheet has no such filled row. */
export function findChosenRow({ rows }: NamedRows, { row = '' }: Start): number | undefined {
  if (!/^\d+$/.test(row)) return undefined;
  if (row === '0') return 0;
  const rowNumber = Number(row);
  const hasContent = rows[rowNumber - 1]?.some(isFilled);
  return hasContent ? rowNumber : undefined;
}

const mostSheetsOffered = 200;
const mostRowsOffered = 40;

/** Describes where the main table is, and lists the sheets and rows that the person can choose instead. */
export function describeSource(
  sheets: readonly NamedRows[],
  main: NamedRows,
  headingRow: number,
  chosen: Start,
): Source {
  const filledRows = main.rows.flatMap((cells, index) => (cells.some(isFilled) ? { row: index + 1, cells } : []));
  return {
    chosen,
    sheet: main.name,
    headingRow,
    sheets: sheets
      .slice(0, mostSheetsOffered)
      .map((sheet, index) => ({ key: toSheetKey(sheet, index), name: sheet.name })),
    rows: filledRows
      .filter(({ row }, index) => index < mostRowsOffered || row === headingRow)
      .map(({ row, cells }) => ({ row, text: rowText(cells).slice(0, 60) })),
  };
}
