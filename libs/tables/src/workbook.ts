import { strFromU8, unzipSync } from 'fflate';
import readWorkbook from 'read-excel-file/universal';
import type { Cell } from './cell';
import { cellsIn, maxCells } from './sheet-size';
import { UnreadableTable } from './unreadable';

/** Larger workbooks are refused. 50,000 rows of ten cells unpack to about 30 MB. */
const maxUnpackedBytes = 100 * 2 ** 20;

export interface Sheet {
  readonly name: string;
  readonly rows: Cell[][];
}

/** The sheets of an .xlsx workbook that have content. @throws UnreadableTable */
export async function sheetsOf(bytes: Uint8Array): Promise<Sheet[]> {
  const names = checkedNames(bytes);
  if (!names.includes('xl/workbook.xml')) throw new UnreadableTable('OTHER_FORMAT');
  requireFewCells(bytes);
  // The copy has a buffer of its own. The buffer of `bytes` may contain other data too.
  const sheets = await readWorkbook(new Uint8Array(bytes).buffer).catch(() => {
    throw new UnreadableTable('DAMAGED');
  });
  // A sheet that is a chart has no `data`. Several names can point to the same sheet, which is read once.
  const seen = new Set<unknown>([undefined]);
  return sheets
    .filter(({ data }) => !seen.has(data) && seen.add(data))
    .map(({ sheet, data }) => ({ name: sheet, rows: data.map((row) => row.map(cellOf)) }))
    .filter(({ rows }) => rows.length > 0);
}

/** @throws UnreadableTable */
function requireFewCells(bytes: Uint8Array): void {
  let cells = 0;
  for (const file of xmlFilesIn(bytes)) {
    const xml = strFromU8(file);
    if (/<([\w.-]+:)?sheetData\b/.test(xml)) cells += cellsIn(xml);
    if (cells > maxCells) throw new UnreadableTable('TOO_MANY_CELLS');
  }
}

function xmlFilesIn(bytes: Uint8Array): Uint8Array[] {
  try {
    return Object.values(unzipSync(bytes, { filter: ({ name }) => /\.xml(\.rels)?$/.test(name) }));
  } catch {
    throw new UnreadableTable('DAMAGED');
  }
}

/** The names of the packed files. Their sizes are added up before anything is unpacked. */
function checkedNames(bytes: Uint8Array): string[] {
  const names: string[] = [];
  let size = 0;
  try {
    unzipSync(bytes, {
      filter: ({ name, originalSize }) => {
        names.push(name);
        size += originalSize;
        return false;
      },
    });
  } catch {
    throw new UnreadableTable('DAMAGED');
  }
  if (size > maxUnpackedBytes) throw new UnreadableTable('TOO_LARGE');
  return names;
}

function cellOf(value: unknown): Cell {
  // A spreadsheet shows 15 digits. Further digits come from binary fractions.
  if (typeof value === 'number') return Number(value.toPrecision(15));
  if (value instanceof Date) return dayOf(value);
  return value === null ? '' : `${value as string | boolean}`.trim();
}

/** A number that is too large for the format of a day is shown as spreadsheets show it. */
const dayOf = (date: Date): string =>
  date.getUTCFullYear() <= 9999 ? date.toISOString().slice(0, 19).replace('T00:00:00', '').replace('T', ' ') : '###';
