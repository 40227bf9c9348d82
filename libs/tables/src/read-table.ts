import type { Cell } from './cell';
import { decodeText } from './decoded';
import { rowsOfText } from './text';
import { UnreadableTable } from './unreadable';
import { isWorkbook, sheetsOf, type Hidden, type Sheet } from './workbook';

export interface Rows {
  /** Empty rows are kept, so the index of a row plus 1 is its number in a spreadsheet. */
  readonly rows: Cell[][];
  /** Names of other sheets of the workbook with content, which were not read. */
  readonly otherSheets: readonly string[];
  readonly hidden: Hidden;
}

export const limits = { bytes: 20 * 2 ** 20, rows: 50_000 } as const;

/** The rows of a workbook, or of text with any separator and ordinary encoding. @throws UnreadableTable */
export async function readTable(content: Uint8Array | string): Promise<Rows> {
  requireSize(content);
  const { rows, ...notRead } = isWorkbook(content) ? await firstSheet(content) : readTextRows(content);
  while (rows.at(-1)?.every((cell) => cell === '')) rows.pop();
  if (rows.length > limits.rows) throw new UnreadableTable('TOO_MANY_ROWS');
  return { rows, ...notRead };
}

export function requireSize({ length }: Uint8Array | string): void {
  if (length > limits.bytes) throw new UnreadableTable('TOO_LARGE');
}

/** The first sheet with a table. A sheet before it may only contain a title. */
async function firstSheet(bytes: Uint8Array): Promise<Rows> {
  const { sheets, hidden } = await sheetsOf(bytes);
  const isTable = ({ rows }: Sheet): boolean =>
    rows.filter((row) => row.filter((cell) => cell !== '').length > 1).length > 1;
  const first = sheets.find(isTable) ?? sheets[0];
  return {
    hidden,
    rows: first?.rows ?? [],
    otherSheets: sheets.filter((sheet) => sheet !== first).map(({ name }) => name),
  };
}

function readTextRows(content: Uint8Array | string): Rows {
  const text = typeof content === 'string' ? content : decodeText(content);
  if (text.includes('\0') || text.startsWith('%PDF')) throw new UnreadableTable('OTHER_FORMAT');
  return { rows: rowsOfText(text), otherSheets: [], hidden: [] };
}
