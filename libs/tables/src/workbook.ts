// Reads the sheets of a workbook (.xlsx, .xls or .ods) into rows of cells. An .xlsx or .ods file is a ZIP archive of
// XML files, which are called "parts". The parts are unpacked and measured here first, since a small file can unpack to
// gigabytes. Only then are they packed again for the library that reads them.
import { strFromU8, strToU8, unzipSync, zipSync, type UnzipFileInfo } from 'fflate';
import readWorkbook from 'read-excel-file/universal';
import { visibleText, type Cell, type Merged } from './cell';
import type { Faded } from './faded';
import { findHiddenInXlsx, findHiddenInOds, type Parts, type SheetValues } from './hidden';
import { isXls, readOtherWorkbook } from './other-workbooks';
import { countCellsInXlsx, countCellsInOds, maxCells } from './sheet-size';
import { UnreadableTable } from './unreadable';

/** Larger workbooks are refused. 50,000 rows of ten cells unpack to about 30 MB. */
const maxUnpackedBytes = 100 * 2 ** 20;

export interface Sheet {
  readonly name: string;
  readonly rows: Cell[][];
  readonly merged?: Merged;
  readonly faded?: Faded;
}

/** What a workbook hides: a whole sheet, or these rows of it. */
export type Hidden = readonly { readonly sheet: string; readonly rows: readonly number[] }[];

/** Whether it is a ZIP file, as .xlsx and .ods workbooks are. It begins with "PK" and a byte that no text contains. */
const isPacked = ([first, second, third]: Uint8Array): boolean =>
  first === 0x50 && second === 0x4b && third !== undefined && third <= 8;

export const isWorkbook = (content: Uint8Array | string): content is Uint8Array =>
  typeof content !== 'string' && (isPacked(content) || isXls(content));

/** The visible sheets of a workbook that have content. Hidden rows are empty, unless they are taken. @throws UnreadableTable */
export async function readWorkbookSheets(
  bytes: Uint8Array,
  takesHiddenRows = false,
): Promise<{ sheets: Sheet[]; hidden: Hidden }> {
  const sheetsInFile = isXls(bytes) ? readOtherWorkbook(bytes) : await readPacked(bytes);
  // Several names can point to the same sheet, which is read once.
  const seenData = new Set<unknown>();
  const sheets: Sheet[] = [];
  const hidden: Hidden[number][] = [];
  for (const { sheet, data = [], isHidden = false, hiddenRows = [], merged, faded } of sheetsInFile) {
    if (seenData.has(data) || data.length === 0) continue;
    seenData.add(data);
    const rows = isHidden ? [] : data.map((row) => row.map(toCell));
    const filledHiddenRows = hiddenRows.filter((number) => rows[number - 1]?.some((cell) => cell !== ''));
    if (!takesHiddenRows) emptyRows(rows, new Set(filledHiddenRows));
    if (isHidden || filledHiddenRows.length > 0) hidden.push({ sheet, rows: filledHiddenRows });
    if (!isHidden) sheets.push({ name: sheet, rows, ...(merged?.size && { merged }), ...(faded?.size && { faded }) });
  }
  return { sheets, hidden };
}

/** Empties the cells of the rows with these numbers, which count from 1. */
function emptyRows(rows: readonly Cell[][], numbers: ReadonlySet<number>): void {
  if (numbers.size === 0) return;
  for (const [index, cells] of rows.entries()) if (numbers.has(index + 1)) cells.fill('');
}

async function readPacked(bytes: Uint8Array): Promise<SheetValues[]> {
  const parts = unpackParts(bytes);
  if (parts.has('xl/workbook.xml')) return withHidden(await readXlsx(parts), findHiddenInXlsx(parts));
  const content = parts.get('content.xml');
  if (!content?.includes('<office:spreadsheet')) throw new UnreadableTable('OTHER_FORMAT');
  if (countCellsInOds(content) > maxCells) throw new UnreadableTable('TOO_MANY_CELLS');
  return withHidden(readOtherWorkbook(repack(parts)), findHiddenInOds(content));
}

/** Adds to each sheet what the XML says about it and the libraries do not report. */
function withHidden(sheets: readonly SheetValues[], hiddenBySheet: readonly Partial<SheetValues>[]): SheetValues[] {
  return sheets.map((sheet, index) => ({ ...sheet, ...hiddenBySheet[index] }));
}

function readXlsx(parts: Parts): Promise<SheetValues[]> {
  requireFewCells(parts);
  return readWorkbook(repack(parts, adaptToReader).buffer).catch(() => {
    throw new UnreadableTable('DAMAGED');
  });
}

/**
 * Rewrites two things in the XML that the library misreads. It knows that days count from 1904 only by `date1904="1"`.
 * It takes a failed formula (type "e") for an empty cell, so such a cell becomes text (type "str").
 */
const adaptToReader = (xml: string): string =>
  xml.replace(/\bdate1904\s*=\s*["']true["']/, 'date1904="1"').replace(/\st=["']e["'](?=[\s>])/g, ' t="str"');

/** Packs the measured parts into a new archive. The library would unpack the original without any limit on its size. */
const repack = (parts: Parts, adapt = (xml: string) => xml) =>
  zipSync(Object.fromEntries([...parts].map(([name, xml]) => [name, strToU8(adapt(xml))])), { level: 0 });

/** @throws UnreadableTable */
function requireFewCells(parts: Parts): void {
  let cells = 0;
  for (const xml of parts.values()) {
    if (/<([\w.-]+:)?sheetData\b/.test(xml)) cells += countCellsInXlsx(xml);
    if (cells > maxCells) throw new UnreadableTable('TOO_MANY_CELLS');
  }
}

/**
 * Unpacks the XML files of an archive. Their sizes are checked first, and no file is unpacked beyond its stated size.
 * @throws UnreadableTable
 */
function unpackParts(bytes: Uint8Array): Parts {
  let total = 0;
  const filter = ({ name, size, originalSize }: UnzipFileInfo): boolean => {
    total += Math.max(size, originalSize);
    if (total > maxUnpackedBytes) throw new UnreadableTable('TOO_LARGE');
    return /\.xml(\.rels)?$/.test(name);
  };
  try {
    return new Map(Object.entries(unzipSync(bytes, { filter })).map(([name, file]) => [name, strFromU8(file)]));
  } catch (error) {
    throw error instanceof UnreadableTable ? error : new UnreadableTable('DAMAGED');
  }
}

function toCell(value: unknown): Cell {
  // A spreadsheet shows 15 digits. Further digits come from binary fractions.
  if (typeof value === 'number') return Number(value.toPrecision(15));
  if (value instanceof Date) return formatDay(value);
  return value === null ? '' : visibleText(`${value as string | boolean}`);
}

/** Writes a date as "2027-01-18", with its time if it has one. A date after 9999 becomes "###", as in a spreadsheet. */
const formatDay = (date: Date): string =>
  date.getUTCFullYear() <= 9999 ? date.toISOString().slice(0, 19).replace('T00:00:00', '').replace('T', ' ') : '###';
