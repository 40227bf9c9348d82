// Reads the tables of a web page, which some banks export under a name that ends in .xls.
import { decodeHTMLStrict } from 'entities';
import { maxCells } from './sheet-size';
import { UnreadableTable } from './unreadable';

const spanIn = (attributes: string, name: string): number =>
  Number(new RegExp(`${name}=["']?([1-9]\\d{0,2})`, 'i').exec(attributes)?.[1] ?? 1);

/** The rows of all tables; undefined if the text is no web page with a table. @param merged gets its merged cells */
export function rowsOfHtml(text: string, merged?: Map<string, number>): string[][] | undefined {
  if (!text.trimStart().startsWith('<') || !/<tr[\s>]/i.test(text)) return undefined;
  const rows: string[][] = [];
  // `openCell` is the index of the cell that takes the following text, or -1 between cells.
  let openCell = -1;
  let cellCount = 0;
  // For each column, the last row that a cell from above reaches. The rows below it leave that cell out.
  let coveredTo: number[] = [];
  for (const [, tag = '', attributes = '', content = ''] of text.matchAll(/<(\/?\w*)([^<>]*)>?([^<]*)/g)) {
    const name = tag.toLowerCase();
    if (name === 'tr') rows.push([]);
    if (name === '/table') coveredTo = [];
    const row = rows.at(-1);
    if (/^(\/t[dhr]|\/table|tr)$/.test(name)) openCell = -1;
    if (row && /^t[dh]$/.test(name)) {
      const before = row.length;
      const span = spanIn(attributes, 'colspan');
      const lastRow = rows.length + spanIn(attributes, 'rowspan') - 1;
      while ((coveredTo[row.length] ?? 0) >= rows.length) row.push('');
      openCell = row.push(...Array<string>(span).fill('')) - span;
      for (let at = openCell; at < row.length; at++) coveredTo[at] = lastRow;
      if (lastRow > rows.length) merged?.set(`${rows.length} ${openCell}`, lastRow);
      if ((cellCount += row.length - before) > maxCells) throw new UnreadableTable('TOO_MANY_CELLS');
    }
    if (row && openCell >= 0) row[openCell] += `${/^(br|p|div)$/.test(name) ? ' ' : ''}${content}`;
  }
  return rows.map((row) => row.map((content) => decodeHTMLStrict(content).replace(/\s+/g, ' ')));
}
