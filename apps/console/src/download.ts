import writeSheet from 'write-excel-file/node';

/** A list for a spreadsheet. Figures are numbers, and everything else is text. */
export interface Table {
  readonly name: string;
  readonly head: readonly string[];
  readonly rows: readonly (readonly (string | number | null | undefined)[])[];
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
function csvOf({ head, rows }: Table, locale: string): Buffer {
  const decimalMark = new Intl.NumberFormat(locale, { numberingSystem: 'latn' }).format(0.5)[1]!;
  const separator = decimalMark === ',' ? ';' : ',';
  const cellOf = (cell: string | number | null | undefined): string => {
    if (typeof cell === 'number') return `${cell}`.replace('.', decimalMark);
    const text = (cell ?? '').replace(formula, "'$&");
    return /[",;\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
  };
  const lines = [head, ...rows].map((row) => row.map(cellOf).join(separator));
  // Without the byte-order mark, Excel misreads accents.
  return Buffer.from(`\uFEFF${lines.join('\r\n')}\r\n`);
}

async function sheetOf({ head, rows }: Table): Promise<Buffer> {
  const titles = head.map((value) => ({ value, fontWeight: 'bold' as const }));
  const cells = rows.map((row) => row.map((value) => value ?? null));
  return writeSheet([titles, ...cells], { columns: head.map(() => ({ width: 20 })) }).toBuffer();
}

/** The list as a file that the browser saves. @param locale of the reader, such as "es-MX" */
export async function downloadResponse(table: Table, format: Format, locale: string): Promise<Response> {
  const file = format === 'xlsx' ? await sheetOf(table) : csvOf(table, locale);
  const name = encodeURIComponent(`${table.name}.${format}`);
  return new Response(new Uint8Array(file), {
    headers: {
      'content-type': types[format],
      'content-disposition': `attachment; filename="list.${format}"; filename*=UTF-8''${name}`,
      'cache-control': 'private, no-store',
      'x-content-type-options': 'nosniff',
    },
  });
}
