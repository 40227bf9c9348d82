import { once } from 'node:events';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { Worker } from 'node:worker_threads';
import { chunk, limitAsync } from 'es-toolkit';
import writeSheet from 'write-excel-file/node';

/**
 * A cell of a spreadsheet. `day` is local time, such as "2026-12-31" or "2026-12-31T14:05". `amount` is decimal text,
 * which is shown with all its decimals.
 */
export type SheetCell = string | number | { readonly day: string } | { readonly amount: string } | null | undefined;

/** A list for a spreadsheet. */
export interface Sheet {
  readonly name: string;
  readonly head: readonly string[];
  readonly rows: readonly (readonly SheetCell[])[];
}

export const formats = { xlsx: 'Excel', csv: 'CSV' } as const;
export type Format = keyof typeof formats;

const types = {
  xlsx: 'application/vnd.openxmlformats-officedocument.spreadsheetml.sheet',
  csv: 'text/csv; charset=utf-8',
};

/** In a CSV file, a spreadsheet runs text that begins like this as a formula. An apostrophe before it prevents this. */
const formula = /^[=+\-@\t\r]/;

/**
 * Excel separates cells by the mark that belongs to the country: a semicolon where decimals have a comma. Otherwise it
 * puts each row into one cell, and reads 12.5 as a day.
 */
async function writeCsv({ head, rows }: Sheet, locale: string): Promise<Buffer> {
  const decimalMark = new Intl.NumberFormat(locale, { numberingSystem: 'latn' }).format(0.5)[1]!;
  const separator = decimalMark === ',' ? ';' : ',';
  const cellOf = (cell: SheetCell): string => {
    if (typeof cell === 'number') return `${cell}`.replace('.', decimalMark);
    // Spreadsheets of all countries read a day in the order of ISO 8601.
    if (typeof cell === 'object' && cell)
      return 'day' in cell ? cell.day.replace('T', ' ') : cell.amount.replace('.', decimalMark);
    const text = (cell ?? '').replace(formula, "'$&");
    return /[",;\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
  };
  const lines = await flatMapInTurns([head, ...rows], (row) => row.map(cellOf).join(separator));
  // Without the byte-order mark, Excel misreads accents.
  return Buffer.from(`\uFEFF${lines.join('\r\n')}\r\n`);
}

/** A workbook has no time zones, so a local time is written as if it were UTC. */
function workbookCell(cell: SheetCell) {
  if (typeof cell !== 'object' || !cell) return cell ?? null;
  if ('day' in cell) {
    const hasTime = cell.day.includes('T');
    const value = new Date(hasTime ? `${cell.day}Z` : cell.day);
    return { value, type: Date, format: hasTime ? 'yyyy-mm-dd hh:mm' : 'yyyy-mm-dd' };
  }
  const decimals = cell.amount.split('.')[1]?.replace(/./g, '0');
  return { value: Number(cell.amount), type: Number, format: decimals ? `#,##0.${decimals}` : '#,##0' };
}

export async function writeWorkbook({ head, rows }: Sheet): Promise<Buffer> {
  const titles = head.map((value) => ({ value, fontWeight: 'bold' as const }));
  const cells = rows.map((row) => row.map(workbookCell));
  return writeSheet([titles, ...cells], { columns: head.map(() => ({ width: 20 })), stickyRowsCount: 1 }).toBuffer();
}

/** A file that the browser saves. */
export function fileResponse(name: string, extension: string, type: string, content: Buffer): Response {
  // `encodeURIComponent` leaves ' ( ) and * as they are, but this header does not allow them.
  const encoded = encodeURIComponent(`${name}.${extension}`).replace(
    /['()*]/g,
    (mark) => `%${mark.charCodeAt(0).toString(16)}`,
  );
  return new Response(new Uint8Array(content), {
    headers: {
      'content-type': type,
      'content-disposition': `attachment; filename="list.${extension}"; filename*=UTF-8''${encoded}`,
      'cache-control': 'private, no-store',
      'x-content-type-options': 'nosniff',
    },
  });
}

/** More rows than these would keep other people waiting. */
const rowsInTurn = 500;

/** Like `flatMap`, but other requests are answered meanwhile. */
export async function flatMapInTurns<Row, Mapped>(rows: readonly Row[], map: (row: Row) => Mapped | Mapped[]) {
  const mapped: Mapped[] = [];
  for (const some of chunk(rows, rowsInTurn)) mapped.push(...(await nextTurn(some)).flatMap(map));
  return mapped;
}

/** A thread needs much memory for a long workbook, so only one runs at a time. */
const writeInThread = limitAsync(async (workerData: Sheet): Promise<Buffer> => {
  const [file] = (await once(new Worker(`${__dirname}/download.worker.js`, { workerData }), 'message')) as [Buffer];
  return file;
}, 1);

/** The list as a file. @param locale of the reader, such as "es-MX" */
export async function downloadResponse(table: Sheet, format: Format, locale: string): Promise<Response> {
  const write = format === 'csv' ? writeCsv : table.rows.length > rowsInTurn ? writeInThread : writeWorkbook;
  return fileResponse(table.name, format, types[format], await write(table, locale));
}
