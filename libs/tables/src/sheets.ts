// Turns a file or a pasted text into cells.
import { sumBy } from 'es-toolkit';
import { isFilled } from './cell';
import { decodeText, type EncodingName } from './decoded';
import { rowsOfText, withoutPaddingTabs } from './text';
import { UnreadableTable } from './unreadable';
import { isWorkbook, readWorkbookSheets, type Sheet } from './workbook';

export const limits = { bytes: 20 * 2 ** 20, rows: 50_000 } as const;

/** Empty rows are kept, so the index of a row plus 1 is its number in a spreadsheet. There is always one sheet. */
export type Sheets = Awaited<ReturnType<typeof readWorkbookSheets>> & {
  /** Whether the text has tabs that may only be padding, beside the commas or semicolons that separate its cells. */
  readonly mayBePadded?: boolean;
};

interface SheetOptions {
  /** Whether tabs separate cells even if they look like padding. */
  readonly keepsTabs?: boolean;
  readonly takesHiddenRows?: boolean;
  readonly encoding?: EncodingName | undefined;
}

/**
 * The sheets of a workbook. A text with any separator and ordinary encoding is one sheet, unless `ownFormat` reads it.
 * @throws UnreadableTable
 */
export async function readSheets<OwnReading = never>(
  content: Uint8Array | string,
  ownFormat?: (text: string) => OwnReading | undefined,
  { keepsTabs = false, takesHiddenRows = false, encoding }: SheetOptions = {},
): Promise<Sheets | OwnReading> {
  if (content.length > limits.bytes) throw new UnreadableTable('TOO_LARGE');
  if (isWorkbook(content)) return withinLimit(await readWorkbookSheets(content, takesHiddenRows));
  const text = typeof content === 'string' ? content : decodeText(content, encoding);
  if (text.includes('\0') || text.startsWith('%PDF')) throw new UnreadableTable('OTHER_FORMAT');
  return ownFormat?.(text) ?? sheetsOfText(text, keepsTabs);
}

function sheetsOfText(text: string, keepsTabs: boolean): Sheets {
  const unpadded = withoutPaddingTabs(text);
  const sheet = sheetOfText(keepsTabs ? text : (unpadded ?? text));
  return { ...withinLimit({ sheets: [sheet], hidden: [] }), ...(unpadded && { mayBePadded: true }) };
}

function sheetOfText(text: string): Sheet {
  const merged = new Map<string, number>();
  const rows = rowsOfText(text, merged);
  return { name: '', rows, ...(merged.size > 0 && { merged }) };
}

/**
 * Removes the empty rows at the end of each sheet, and refuses too many rows. A list without sheets gets an empty one.
 */
function withinLimit({ sheets, hidden }: Sheets): Sheets {
  for (const { rows } of sheets) rows.length = rows.findLastIndex((cells) => cells.some(isFilled)) + 1;
  if (sumBy(sheets, ({ rows }) => rows.length) > limits.rows) throw new UnreadableTable('TOO_MANY_ROWS');
  return { sheets: sheets.length > 0 ? sheets : [{ name: '', rows: [] }], hidden };
}
