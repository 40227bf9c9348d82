import { readSheets } from './sheets';

/** The rows of the first sheet, and what is hidden. */
export async function readTable(content: Uint8Array | string) {
  const { sheets, hidden } = await readSheets(content);
  return { rows: sheets[0]!.rows, otherSheets: sheets.slice(1).map(({ name }) => name), hidden };
}
