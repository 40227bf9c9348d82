// Reads the tables of a web page, which some banks export under a name that ends in .xls.
import { decodeHTMLStrict } from 'entities';
import { maxCells } from './sheet-size';
import { UnreadableTable } from './unreadable';

/** Reads an attribute such as `colspan="3"`. Without it, a cell spans one column and one row. */
const readSpan = (attributes: string, name: 'colspan' | 'rowspan'): number =>
  Number(new RegExp(`${name}=["']?([1-9]\\d{0,2})`, 'i').exec(attributes)?.[1] ?? 1);

/** Matches a tag with its name, its attributes and the text up to the next tag. */
const tagWithText = /<(\/?\w*)([^<>]*)>?([^<]*)/g;

/**
 * Returns the rows of all tables in a web page, or undefined if the text is no web page with a table.
 * @param merged is filled with the cells that span several rows. A2 to A5 gets the key "2 0" and the value 5.
 */
export function rowsOfHtml(text: string, merged?: Map<string, number>): string[][] | undefined {
  if (!text.trimStart().startsWith('<') || !/<tr[\s>]/i.test(text)) return undefined;
  const rows: string[][] = [];
  // `openCell` is the index of the cell that takes the following text, or -1 between cells.
  let openCell = -1;
  let cellCount = 0;
  // For each column, this has the last row that a cell from above spans. The HTML of the spanned rows has no cell in
  // that column, so they get an empty one.
  let coveredTo: number[] = [];
  for (const [, tag = '', attributes = '', content = ''] of text.matchAll(tagWithText)) {
    const name = tag.toLowerCase();
    if (name === 'tr') rows.push([]);
    if (name === '/table') coveredTo = [];
    const row = rows.at(-1);
    if (/^(\/t[dhr]|\/table|tr)$/.test(name)) openCell = -1;
    if (row && /^t[dh]$/.test(name)) {
      const lengthBefore = row.length;
      const width = readSpan(attributes, 'colspan');
      const lastRow = rows.length + readSpan(attributes, 'rowspan') - 1;
      while ((coveredTo[row.length] ?? 0) >= rows.length) row.push('');
      openCell = row.length;
      row.push(...Array<string>(width).fill(''));
      for (let column = openCell; column < row.length; column++) coveredTo[column] = lastRow;
      if (lastRow > rows.length) merged?.set(`${rows.length} ${openCell}`, lastRow);
      cellCount += row.length - lengthBefore;
      if (cellCount > maxCells) throw new UnreadableTable('TOO_MANY_CELLS');
    }
    if (row && openCell >= 0) {
      const breaksLine = /^(br|p|div)$/.test(name);
      row[openCell] += breaksLine ? ` ${content}` : content;
    }
  }
  return rows.map((row) => row.map((content) => decodeHTMLStrict(content).replace(/\s+/g, ' ')));
}
