import { sumBy } from 'es-toolkit';
import { decodeText } from '../decoded';
import { limits, readTable, requireSize } from '../read-table';
import { UnreadableTable } from '../unreadable';
import { isWorkbook, sheetsOf } from '../workbook';

export type Sheets = Awaited<ReturnType<typeof sheetsOf>>;

/** The sheets of a workbook. A text is one sheet, unless `ownFormat` reads it. @throws UnreadableTable */
export async function readSheets<Own>(
  content: Uint8Array | string,
  ownFormat: (text: string) => Own | undefined,
): Promise<Sheets | Own> {
  requireSize(content);
  if (!isWorkbook(content)) {
    const text = typeof content === 'string' ? content : decodeText(content);
    return ownFormat(text) ?? { sheets: [{ name: '', rows: (await readTable(text)).rows }], hidden: [] };
  }
  const { sheets, hidden } = await sheetsOf(content);
  if (sumBy(sheets, ({ rows }) => rows.length) > limits.rows) throw new UnreadableTable('TOO_MANY_ROWS');
  return { sheets: sheets.length > 0 ? sheets : [{ name: '', rows: [] }], hidden };
}
