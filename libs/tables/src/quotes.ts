// Splits a text whose quotes are not as CSV wants them, as in "Inn "Three Oaks"" or "12" pipe".
import { escapeRegExp } from 'es-toolkit';

/** A cell with loose quotes is not looked for beyond this length. */
const longestCell = 500;

/** The length of a quoted cell with further quotes in it, or 0. Such a cell ends before the next quoted one begins. */
function looseLength(rest: string, delimiter: string): number {
  const [line = ''] = rest.split('\n', 1);
  const nextCell = line.indexOf(`${delimiter}"`, 1);
  const ends: number[] = [];
  let quote = line.indexOf('"', 1);
  while (quote > 0 && (nextCell < 0 || quote < nextCell)) {
    if (quote + 1 === line.length || line[quote + 1] === delimiter) ends.push(quote + 1);
    quote = line.indexOf('"', quote + 1);
  }
  // In "Inn "Oaks", Ltd", the first quote before a comma only closes the inner pair.
  return ends.find((end) => line.slice(0, end).split('"').length % 2 === 1) ?? ends[0] ?? 0;
}

/** A quote without a closing one is part of the text. Otherwise a cell like 12" pipe would include the rows below. */
export function splitLoosely(text: string, delimiter: string): string[][] {
  const end = escapeRegExp(delimiter);
  // A properly quoted cell doubles each quote within it. A plain cell ends at the next delimiter.
  const proper = new RegExp(`"([^"]{0,2000}(?:""[^"]{0,2000}){0,50})"(?=${end}|\\n|$)`, 'y');
  const plain = new RegExp(`[^\\n${end}]*`, 'y');
  const readCell = (start: number): [cell: string, length: number] => {
    proper.lastIndex = start;
    plain.lastIndex = start;
    const [quoted, content = ''] = proper.exec(text) ?? [];
    if (quoted) return [content.replaceAll('""', '"'), quoted.length];
    const length = text[start] === '"' ? looseLength(text.slice(start, start + longestCell), delimiter) : 0;
    const cell = length > 0 ? text.slice(start + 1, start + length - 1) : (plain.exec(text)?.[0] ?? '');
    return [cell, length || cell.length];
  };
  const rows: string[][] = [];
  let position = 0;
  while (position <= text.length) {
    if (position === 0 || text[position - 1] === '\n') rows.push([]);
    const [cell, length] = readCell(position);
    rows.at(-1)?.push(cell);
    position += length + 1;
  }
  return rows;
}

/** A spreadsheet that took each line for one cell saves it in quotes. Undefined if the text was not saved so. */
export function withoutQuotesAroundLines(text: string): string | undefined {
  const lines = text.split('\n');
  const isWrapped = (line: string) => /^".*"$/.test(line) && !line.slice(1, -1).replaceAll('""', '').includes('"');
  const withQuotes = lines.filter((line) => line.includes('"'));
  if (!withQuotes.every(isWrapped) || withQuotes.length * 2 <= lines.filter(Boolean).length) return undefined;
  return lines.map((line) => (isWrapped(line) ? line.slice(1, -1).replaceAll('""', '"') : line)).join('\n');
}
