// Counts the cells of a workbook before it is read. The library that reads workbooks fills the whole rectangle from A1
// to the farthest cell with content, so a file of 1 kB could take gigabytes of memory.
import { UnreadableTable } from './unreadable';

/** The most cells that are read of one file, empty ones between the others included. */
export const maxCells = 5_000_000;

const lastRowOfSpreadsheets = 2 ** 20;

/** The opening tag of a row or a cell, with everything up to the next tag. */
const rowOrCell = /<(?:[\w.-]+:)?(row|c)\s([^<]*)/g;
const address = /(?:^|[\s:])r\s*=\s*["']([^"']*)/;

/**
 * Counts the cells that the library would create for this XML of a sheet. An empty row counts as one cell.
 * @throws UnreadableTable
 */
export function countCellsInXlsx(xml: string): number {
  let rows = 0;
  let filledRows = 0;
  let filledColumns = 0;
  let row = 0;
  for (const [, tag, rest = ''] of xml.matchAll(rowOrCell)) {
    const place = parseAddress(address.exec(rest)?.[1]);
    if (!place) continue;
    row = tag === 'row' ? place.row : Math.max(row, place.row);
    rows = Math.max(rows, row);
    // A cell that has only a format closes itself.
    if (tag === 'row' || rest.trimEnd().endsWith('/>')) continue;
    filledRows = Math.max(filledRows, row);
    filledColumns = Math.max(filledColumns, place.column);
  }
  return Math.max(rows, filledRows * filledColumns);
}

/** Reads "B7", or "7" for a row. @throws UnreadableTable for a place that no spreadsheet has */
function parseAddress(text: string | undefined): { readonly row: number; readonly column: number } | undefined {
  if (text === undefined) return undefined;
  const [, letters = '', digits] = /^([A-Z]{0,3})(\d{1,7})$/.exec(text) ?? [];
  const row = Number(digits);
  if (Number.isNaN(row) || row > lastRowOfSpreadsheets) throw new UnreadableTable('DAMAGED');
  let column = 0;
  for (const letter of letters) column = column * 26 + letter.charCodeAt(0) - 64;
  return { row, column };
}

/** The cells with content in an .ods workbook, where one tag can stand for a million equal rows or cells. */
export function countCellsInOds(xml: string): number {
  let cells = 0;
  let rows = 1;
  for (const [tag, kind] of xml.matchAll(/table-(row|cell)[\s>][^<]*/g)) {
    const repeats = Math.max(1, Number(/-repeated\s*=\s*["']([^"']*)/.exec(tag)?.[1]) || 1);
    if (kind === 'row') rows = repeats;
    else if (tag.includes('value-type')) cells += rows * repeats;
  }
  return cells;
}
