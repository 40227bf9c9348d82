// Reads the tables of a web page, which some banks export under a name that ends in .xls.
import { decodeHTMLStrict } from 'entities';
import { maxCells } from './sheet-size';
import { UnreadableTable } from './unreadable';

/** The rows of all tables; undefined if the text is no web page with a table. */
export function rowsOfHtml(text: string): string[][] | undefined {
  if (!text.trimStart().startsWith('<') || !/<tr[\s>]/i.test(text)) return undefined;
  const rows: string[][] = [];
  // `openCell` is the index of the cell that takes the following text, or -1 between cells.
  let [openCell, cellCount] = [-1, 0];
  for (const [, tag = '', attributes = '', content = ''] of text.matchAll(/<(\/?\w*)([^<>]*)>?([^<]*)/g)) {
    const name = tag.toLowerCase();
    if (name === 'tr') rows.push([]);
    const row = rows.at(-1);
    if (/^(\/t[dhr]|\/table|tr)$/.test(name)) openCell = -1;
    if (row && /^t[dh]$/.test(name)) {
      const span = Number(/colspan=["']?([1-9]\d?)/i.exec(attributes)?.[1] ?? 1);
      openCell = row.push(...Array<string>(span).fill('')) - span;
      if ((cellCount += span) > maxCells) throw new UnreadableTable('TOO_MANY_CELLS');
    }
    if (row && openCell >= 0) row[openCell] += `${/^(br|p|div)$/.test(name) ? ' ' : ''}${content}`;
  }
  return rows.map((row) => row.map((content) => decodeHTMLStrict(content).replace(/\s+/g, ' ')));
}
