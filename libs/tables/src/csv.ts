// Writes the rows of CSV files.

/**
 * A cell of a spreadsheet. `day` is local time, such as "2026-12-31" or "2026-12-31T14:05". `amount` is decimal text,
 * which is shown with all its decimals.
 */
export type SheetCell = string | number | { readonly day: string } | { readonly amount: string } | null | undefined;

export type SheetRow = readonly SheetCell[];

/** In a CSV file, a spreadsheet runs text that begins like this as a formula. An apostrophe before it prevents this. */
const formulaStart = /^[=+\-@\t\r]/;

/** The apostrophe that a reader takes off, as in '0911. A text that itself begins like this is written with one more. */
export const textMark = /^'(?='*[\d+=@\p{Sc}-])/u;

function writeCsvCell(cell: SheetCell, decimalMark: string): string {
  if (typeof cell === 'number') return `${cell}`.replace('.', decimalMark);
  // Spreadsheets of all countries read a day in the order of ISO 8601.
  if (typeof cell === 'object' && cell)
    return 'day' in cell ? cell.day.replace('T', ' ') : cell.amount.replace('.', decimalMark);
  if (!cell) return '';
  const text = formulaStart.test(cell) || textMark.test(cell) ? `'${cell}` : cell;
  const needsQuotes = /[",;|\t\r\n]/.test(text);
  return needsQuotes ? `"${text.replaceAll('"', '""')}"` : text;
}

/** Where decimals have a comma, Excel expects semicolons between cells. */
export function writeCsvRow(row: SheetRow, decimalMark: string): string {
  const separator = decimalMark === ',' ? ';' : ',';
  return `${row.map((cell) => writeCsvCell(cell, decimalMark)).join(separator)}\r\n`;
}
