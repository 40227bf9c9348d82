// Reads the workbooks of Excel 97-2003 (.xls) and of LibreOffice (.ods).
import { read, SSF, utils, type CellObject, type WorkSheet } from '@e965/xlsx';
import { codePageOfFonts } from './code-page';
import type { SheetValues } from './hidden';
import { maxCells } from './sheet-size';
import { UnreadableTable } from './unreadable';

/** Whether a file begins with the whole signature of .xls files. The library reads a file with a part of it as text. */
export const isXls = (bytes: Uint8Array): boolean =>
  Buffer.from(bytes.subarray(0, 8)).toString('hex') === 'd0cf11e0a1b11ae1';

/** @throws UnreadableTable */
export function readOtherWorkbook(bytes: Uint8Array): SheetValues[] {
  const { SheetNames, Sheets, Workbook } = open(bytes);
  const date1904 = Workbook?.WBProps?.date1904 ?? false;
  return SheetNames.map((sheet, index) => ({
    sheet,
    data: readValues(Sheets[sheet] ?? {}, date1904),
    merged: findMergedCells(Sheets[sheet] ?? {}),
    isHidden: Boolean(Workbook?.Sheets?.[index]?.Hidden),
    hiddenRows: Sheets[sheet]?.['!rows']?.flatMap(({ hidden }, row) => (hidden ? [row + 1] : [])) ?? [],
  }));
}

/**
 * Returns the cells that are merged over several rows: A2 to A5 gets the key "2 0" and the value 5. The library counts
 * rows (`r`) and columns (`c`) from 0.
 */
function findMergedCells(sheet: WorkSheet): Map<string, number> {
  const merged = new Map<string, number>();
  for (const { s: first, e: last } of sheet['!merges'] ?? [])
    if (last.r > first.r) merged.set(`${first.r + 1} ${first.c}`, last.r + 1);
  return merged;
}

function open(bytes: Uint8Array) {
  try {
    // The library takes this code page only if the file names none.
    const codepage = isXls(bytes) && codePageOfFonts(bytes);
    // Formats tell days from numbers. Styles tell which rows are hidden, but only in an .xls file.
    return read(bytes, { cellNF: true, cellStyles: isXls(bytes), cellFormula: false, ...(codepage && { codepage }) });
  } catch {
    throw new UnreadableTable('DAMAGED');
  }
}

/** The rectangle from A1 to the farthest cell with content. */
function readValues(sheet: WorkSheet, date1904: boolean): unknown[][] {
  const cells = Object.entries(sheet as Record<string, CellObject>)
    .filter(([address, cell]) => !address.startsWith('!') && cell.v !== undefined && cell.v !== '')
    .map(([address, cell]) => ({ ...utils.decode_cell(address), cell }));
  const height = cells.reduce((most, { r }) => Math.max(most, r + 1), 0);
  const width = cells.reduce((most, { c }) => Math.max(most, c + 1), 0);
  if (height * width > maxCells) throw new UnreadableTable('TOO_MANY_CELLS');
  const rows = Array.from({ length: height }, () => Array<unknown>(width).fill(null));
  for (const { r: rowIndex, c: column, cell } of cells) {
    const row = rows[rowIndex];
    if (!row) throw new Error(`The sheet has a cell in a row with the index ${rowIndex}.`);
    row[column] = readValue(cell, date1904);
  }
  return rows;
}

/** A failed formula (type "e") becomes its text. A number with the format of a date counts days, and becomes a date. */
function readValue({ t: type, v: value, z: format, w: shown }: CellObject, date1904: boolean): unknown {
  if (type === 'e') return shown ?? '#ERROR';
  if (typeof value !== 'number' || !(SSF as { is_date(format: unknown): boolean }).is_date(format ?? '')) return value;
  const firstDay = date1904 ? Date.UTC(1904, 0, 1) : Date.UTC(1899, 11, 30);
  return new Date(firstDay + Math.round(value * 86_400) * 1_000);
}
