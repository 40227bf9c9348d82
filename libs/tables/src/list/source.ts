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

/** The numbers of the first rows, by the layout that each would have as headings. */
export const rowsByLayout = ({ rows }: NamedRows): Map<string | undefined, number> =>
  new Map(
    rows
      .slice(0, mostRowsSearched)
      .map((cells, index) => [layoutOfCells(cells), index + 1] as const)
      .reverse(),
  );

/**
 * Adds what was said about the latest list whose headings this one has. They may stand in another row now.
 * @param usualSheet gives the sheet that is read if none is chosen
 */
export function withRecalled(
  answered: Start,
  remembered: readonly Remembered[],
  sheets: readonly NamedRows[],
  usualSheet: () => NamedRows,
): Start {
  if (answered.row || !remembered.map(readChosenStart).some(({ sheet, row }) => sheet ?? row)) return answered;
  const indexRows = memoize(rowsByLayout);
  for (const earlier of remembered) {
    const earlierStart = readChosenStart(earlier);
    const key = answered.sheet ?? earlierStart.sheet;
    const sheet = key ? findSheet(sheets, key) : usualSheet();
    const row = sheet && indexRows(sheet).get(earlier.layout);
    if (row) return { sheet: key, row: earlierStart.row && `${row}` };
  }
  return answered;
}

/** The number of the chosen row, or 0 for a table without headings. Undefined if the sheet has no such filled row. */
export function findChosenRow({ rows }: NamedRows, { row = '' }: Start): number | undefined {
  return /^\d+$/.test(row) && (row === '0' || rows[Number(row) - 1]?.some(isFilled)) ? Number(row) : undefined;
}

const mostSheetsOffered = 200;
const mostRowsOffered = 40;

/** What the person can choose from. */
export function describeSource(
  sheets: readonly NamedRows[],
  main: NamedRows,
  headingRow: number,
  chosen: Start,
): Source {
  const filled = main.rows.flatMap((cells, index) => (cells.some(isFilled) ? { row: index + 1, cells } : []));
  return {
    chosen,
    sheet: main.name,
    headingRow,
    sheets: sheets
      .slice(0, mostSheetsOffered)
      .map((sheet, index) => ({ key: toSheetKey(sheet, index), name: sheet.name })),
    rows: filled
      .filter(({ row }, index) => index < mostRowsOffered || row === headingRow)
      .map(({ row, cells }) => ({ row, text: rowText(cells).slice(0, 60) })),
  };
}
