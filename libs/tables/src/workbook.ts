import { strFromU8, strToU8, unzipSync, zipSync } from 'fflate';
import readWorkbook from 'read-excel-file/universal';
import { visibleText, type Cell } from './cell';
import { hiddenIn, hiddenInOds, type Parts, type SheetValues } from './hidden';
import { isXls, readOtherWorkbook } from './other-workbooks';
import { cellsIn, cellsInOds, maxCells } from './sheet-size';
import { UnreadableTable } from './unreadable';

/** Larger workbooks are refused. 50,000 rows of ten cells unpack to about 30 MB. */
const maxUnpackedBytes = 100 * 2 ** 20;

export interface Sheet {
  readonly name: string;
  readonly rows: Cell[][];
}

/** What a workbook hides, and what was therefore left out: a whole sheet, or these rows of it. */
export type Hidden = readonly { readonly sheet: string; readonly rows: readonly number[] }[];

/** Whether it is a ZIP file, as .xlsx and .ods workbooks are. It begins with "PK" and a byte that no text contains. */
const isPacked = (bytes: Uint8Array): boolean => bytes[0] === 0x50 && bytes[1] === 0x4b && bytes[2]! <= 8;

export const isWorkbook = (content: Uint8Array | string): content is Uint8Array =>
  typeof content !== 'string' && (isPacked(content) || isXls(content));

/** The visible sheets of a workbook that have content. Hidden rows are empty. @throws UnreadableTable */
export async function sheetsOf(bytes: Uint8Array): Promise<{ sheets: Sheet[]; hidden: Hidden }> {
  const read = isXls(bytes) ? readOtherWorkbook(bytes) : await readPacked(bytes);
  // Several names can point to the same sheet, which is read once.
  const seen = new Set<unknown>();
  const [sheets, hidden]: [Sheet[], Hidden[number][]] = [[], []];
  for (const { sheet, data = [], isHidden = false, hiddenRows = [] } of read) {
    if (seen.has(data) || data.length === 0) continue;
    seen.add(data);
    const rows = isHidden ? [] : data.map((row) => row.map(cellOf));
    const leftOut = hiddenRows.filter((number) => rows[number - 1]?.some((cell) => cell !== ''));
    for (const number of leftOut) rows[number - 1]!.fill('');
    if (isHidden || leftOut.length > 0) hidden.push({ sheet, rows: leftOut });
    if (!isHidden) sheets.push({ name: sheet, rows });
  }
  return { sheets, hidden };
}

async function readPacked(bytes: Uint8Array): Promise<SheetValues[]> {
  requireSmallContent(bytes);
  const parts = partsOf(bytes);
  if (parts.has('xl/workbook.xml')) return readXlsx(bytes, parts);
  const content = parts.get('content.xml');
  if (!content?.includes('<office:spreadsheet')) throw new UnreadableTable('OTHER_FORMAT');
  if (cellsInOds(content) > maxCells) throw new UnreadableTable('TOO_MANY_CELLS');
  const hiddenBySheet = hiddenInOds(content);
  return readOtherWorkbook(bytes).map((sheet, index) => ({ ...sheet, ...hiddenBySheet[index] }));
}

async function readXlsx(bytes: Uint8Array, parts: Parts): Promise<SheetValues[]> {
  requireFewCells(parts);
  // The copy has a buffer of its own. The buffer of `bytes` may contain other data too.
  const read = await readWorkbook(new Uint8Array(adaptToReader(parts) ?? bytes).buffer).catch(() => {
    throw new UnreadableTable('DAMAGED');
  });
  const hiddenBySheet = hiddenIn(parts);
  return read.map((sheet, index) => ({ ...sheet, ...hiddenBySheet[index] }));
}

/**
 * The workbook without what the reader gets wrong; undefined if it has none of that. The reader knows that days count
 * from 1904 only by `date1904="1"`, and takes a cell with a failed formula for an empty one.
 */
function adaptToReader(parts: Parts): Uint8Array | undefined {
  const adapt = (xml: string): string =>
    xml.replace(/\bdate1904\s*=\s*["']true["']/, 'date1904="1"').replace(/\st=["']e["'](?=[\s>])/g, ' t="str"');
  if ([...parts.values()].every((xml) => adapt(xml) === xml)) return undefined;
  return zipSync(Object.fromEntries([...parts].map(([name, xml]) => [name, strToU8(adapt(xml))])), { level: 0 });
}

/** @throws UnreadableTable */
function requireFewCells(parts: Parts): void {
  let cells = 0;
  for (const xml of parts.values()) {
    if (/<([\w.-]+:)?sheetData\b/.test(xml)) cells += cellsIn(xml);
    if (cells > maxCells) throw new UnreadableTable('TOO_MANY_CELLS');
  }
}

function partsOf(bytes: Uint8Array): Parts {
  try {
    const files = unzipSync(bytes, { filter: ({ name }) => /\.xml(\.rels)?$/.test(name) });
    return new Map(Object.entries(files).map(([name, file]) => [name, strFromU8(file)]));
  } catch {
    throw new UnreadableTable('DAMAGED');
  }
}

/** Adds up the sizes of the packed files before anything is unpacked. */
function requireSmallContent(bytes: Uint8Array): void {
  let size = 0;
  try {
    unzipSync(bytes, {
      filter: ({ originalSize }) => {
        size += originalSize;
        return false;
      },
    });
  } catch {
    throw new UnreadableTable('DAMAGED');
  }
  if (size > maxUnpackedBytes) throw new UnreadableTable('TOO_LARGE');
}

function cellOf(value: unknown): Cell {
  // A spreadsheet shows 15 digits. Further digits come from binary fractions.
  if (typeof value === 'number') return Number(value.toPrecision(15));
  if (value instanceof Date) return dayOf(value);
  return value === null ? '' : visibleText(`${value as string | boolean}`);
}

/** A number that is too large for the format of a day is shown as spreadsheets show it. */
const dayOf = (date: Date): string =>
  date.getUTCFullYear() <= 9999 ? date.toISOString().slice(0, 19).replace('T00:00:00', '').replace('T', ' ') : '###';
