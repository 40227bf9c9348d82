// Sends lists as files. The rows are read and written only as fast as the browser takes them.
import { ReadableStream } from 'node:stream/web';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { chunk } from 'es-toolkit';
import { writeCsvRow } from '@jointly/tables';
import { writeWorkbook } from './workbook';
import type { Batches, Sheet, SheetRow } from './sheet';

export const formats = { xlsx: 'Excel', csv: 'CSV' } as const;
export type Format = keyof typeof formats;

/** The format that a parameter of the address asks for. */
export function findFormat({ searchParams }: URL, parameter = 'download'): Format | undefined {
  const format = searchParams.get(parameter)?.trim() ?? '';
  return Object.hasOwn(formats, format) ? (format as Format) : undefined;
}

const contentTypes = {
  xlsx: 'application/vnd.openxmlformats-officedocument.spreadsheetml.sheet',
  csv: 'text/csv; charset=utf-8',
};

/**
 * Writes a CSV file with the decimal mark and the separator of the reader's country. With the wrong marks, Excel puts
 * each row into one cell, and reads 12.5 as a date.
 */
async function* writeCsv(sheet: Sheet, readersLocale: string): AsyncGenerator<string> {
  const locale = sheet.isForPrograms ? 'en' : readersLocale;
  const decimalMark = new Intl.NumberFormat(locale, { numberingSystem: 'latn' }).format(0.5).charAt(1);
  const writeRow = (row: SheetRow): string => writeCsvRow(row, decimalMark);
  // Without the byte-order mark, Excel misreads accents.
  yield (sheet.isForPrograms ? '' : '\uFEFF') + writeRow(sheet.head);
  for await (const rows of inBatches(sheet)) yield rows.map(writeRow).join('');
}

/** The pieces of a file, in their order. */
export type FileContent = Iterable<string> | AsyncIterable<string | Uint8Array>;

async function* encode(content: FileContent): AsyncGenerator<Uint8Array> {
  for await (const piece of content) yield typeof piece === 'string' ? Buffer.from(piece) : piece;
}

/** Builds a response that streams the content as a file, which the browser saves. */
export function fileResponse(name: string, extension: string, type: string, content: FileContent): Response {
  // `encodeURIComponent` leaves ' ( ) and * as they are, but this header does not allow them.
  const encodedFileName = encodeURIComponent(`${name}.${extension}`).replace(
    /['()*]/g,
    (mark) => `%${mark.charCodeAt(0).toString(16)}`,
  );
  return new Response(ReadableStream.from(encode(content)) as BodyInit, {
    headers: {
      'content-type': type,
      'content-disposition': `attachment; filename="list.${extension}"; filename*=UTF-8''${encodedFileName}`,
      'cache-control': 'private, no-store',
      'x-content-type-options': 'nosniff',
    },
  });
}

/** Writing more rows than these at once would keep other people's requests waiting. */
const rowsPerBatch = 500;

/** Yields the sheet's rows in batches. The server can answer other requests between two batches. */
async function* inBatches({ rows, later }: Sheet): Batches<SheetRow> {
  for (const batch of chunk(rows, rowsPerBatch)) yield await nextTurn(batch);
  for await (const batch of later ?? []) yield await nextTurn(batch);
}

/**
 * Sends a sheet as a file.
 * @param locale the reader's locale, such as "es-MX"
 */
export function downloadResponse(sheet: Sheet, format: Format, locale: string): Response {
  const content = format === 'csv' ? writeCsv(sheet, locale) : writeWorkbook(sheet.head, inBatches(sheet));
  return fileResponse(sheet.name, format, contentTypes[format], content);
}
