import { strFromU8, strToU8, unzipSync, zipSync } from 'fflate';
import readWorkbook from 'read-excel-file/universal';
import { visibleText, type Cell } from './cell';
import { hiddenIn, type Parts } from './hidden';
import { cellsIn, maxCells } from './sheet-size';
import { UnreadableTable } from './unreadable';

/** Larger workbooks are refused. 50,000 rows of ten cells unpack to about 30 MB. */
const maxUnpackedBytes = 100 * 2 ** 20;

export interface Sheet {
  readonly name: string;
  readonly rows: Cell[][];
}

/** What a workbook hides, and what was therefore left out: a whole sheet, or these rows of it. */
export type Hidden = readonly { readonly sheet: string; readonly rows: readonly number[] }[];

/** The visible sheets of an .xlsx workbook that have content. Hidden rows are empty. @throws UnreadableTable */
export async function sheetsOf(bytes: Uint8Array): Promise<{ sheets: Sheet[]; hidden: Hidden }> {
  const names = checkedNames(bytes);
  if (!names.includes('xl/workbook.xml')) throw new UnreadableTable('OTHER_FORMAT');
  const parts = partsOf(bytes);
  requireFewCells(parts);
  // The copy has a buffer of its own. The buffer of `bytes` may contain other data too.
  const read = await readWorkbook(new Uint8Array(withKnownEpoch(parts) ?? bytes).buffer).catch(() => {
    throw new UnreadableTable('DAMAGED');
  });
  // A sheet that is a chart has no `data`. Several names can point to the same sheet, which is read once.
  const seen = new Set<unknown>([undefined]);
  const hiddenBySheet = hiddenIn(parts);
  const [sheets, hidden]: [Sheet[], Hidden[number][]] = [[], []];
  for (const [index, { sheet, data }] of read.entries()) {
    if (seen.has(data) || data.length === 0) continue;
    seen.add(data);
    const { isHidden = false, rows: numbers = [] } = hiddenBySheet[index] ?? {};
    const rows = isHidden ? [] : data.map((row) => row.map(cellOf));
    const leftOut = numbers.filter((number) => rows[number - 1]?.some((cell) => cell !== ''));
    for (const number of leftOut) rows[number - 1]!.fill('');
    if (isHidden || leftOut.length > 0) hidden.push({ sheet, rows: leftOut });
    if (!isHidden) sheets.push({ name: sheet, rows });
  }
  return { sheets, hidden };
}

/** The reader knows that days count from 1904 only by `date1904="1"`, but the standard allows "true" too. */
function withKnownEpoch(parts: Parts): Uint8Array | undefined {
  const given = parts.get('xl/workbook.xml')!;
  const known = given.replace(/\bdate1904\s*=\s*["']true["']/, 'date1904="1"');
  if (known === given) return undefined;
  const files = [...new Map(parts).set('xl/workbook.xml', known)].map(([name, xml]) => [name, strToU8(xml)] as const);
  return zipSync(Object.fromEntries(files), { level: 0 });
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
  return value === null ? '' : visibleText(`${value as string | boolean}`);
}

/** A number that is too large for the format of a day is shown as spreadsheets show it. */
const dayOf = (date: Date): string =>
  date.getUTCFullYear() <= 9999 ? date.toISOString().slice(0, 19).replace('T00:00:00', '').replace('T', ' ') : '###';
