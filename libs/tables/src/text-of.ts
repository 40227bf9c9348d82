import { unparse } from 'papaparse';
import type { Cell } from './cell';
import { decodeText } from './decoded';
import { requireSize } from './read-table';
import { isWorkbook, sheetsOf, type Hidden } from './workbook';

export interface FileText {
  readonly text: string;
  readonly hidden: Hidden;
}

/**
 * The text of a file, for readers that need text. The rows of all sheets of a workbook follow each other, with tabs
 * between cells.
 * @throws UnreadableTable
 */
export async function textOf(bytes: Uint8Array): Promise<FileText> {
  requireSize(bytes);
  if (!isWorkbook(bytes)) return { text: decodeText(bytes), hidden: [] };
  const { sheets, hidden } = await sheetsOf(bytes);
  return { text: tabbed(sheets.flatMap((sheet) => sheet.rows)), hidden };
}

/** Rows as a text with tabs between cells. */
export const tabbed = (rows: readonly (readonly Cell[])[]): string =>
  unparse(
    rows.map((cells) => cells.map(written)),
    { delimiter: '\t', newline: '\n' },
  );

/** A reader could take the number 1.125 for 1125. With one more zero, as in 1.1250, the digits are clearly decimals. */
const written = (cell: Cell): string => (typeof cell === 'number' ? `${cell}`.replace(/\.\d{3}$/, '$&0') : cell);
