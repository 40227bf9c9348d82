// Splits a text whose quotes are not as CSV wants them, as in "Inn "Three Oaks"" or "12" pipe".
import { escapeRegExp } from 'es-toolkit';

/** A cell with loose quotes is not looked for beyond this length. */
const longestCell = 500;

/**
 * Returns the length of the quoted cell at the start of `rest`, whose inner quotes are not doubled. Returns 0 if the
 * cell has no closing quote. The closing quote stands before a delimiter or the line's end, and before the next quoted
 * cell.
 */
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
  const closesAllQuotes = (end: number) => {
    const quoteCount = line.slice(0, end).split('"').length - 1;
    return quoteCount % 2 === 0;
  };
  return ends.find(closesAllQuotes) ?? ends[0] ?? 0;
}

/**
 * Splits a text into rows of cells. A quote without a closing one is kept as part of the text. Otherwise a cell such as
 * 12" pipe would include the rows below.
 */
export function splitLoosely(text: string, delimiter: string): string[][] {
  const escapedDelimiter = escapeRegExp(delimiter);
  // A properly quoted cell doubles each quote within it. A plain cell ends at the next delimiter.
  const properCell = new RegExp(`"([^"]{0,2000}(?:""[^"]{0,2000}){0,50})"(?=${escapedDelimiter}|\\n|$)`, 'y');
  const plainCell = new RegExp(`[^\\n${escapedDelimiter}]*`, 'y');
  const readCell = (start: number): [cell: string, length: number] => {
    properCell.lastIndex = start;
    plainCell.lastIndex = start;
    const [quoted, content = ''] = properCell.exec(text) ?? [];
    if (quoted) return [content.replaceAll('""', '"'), quoted.length];
    const beginsWithQuote = text[start] === '"';
    const quotedLength = beginsWithQuote ? looseLength(text.slice(start, start + longestCell), delimiter) : 0;
    if (quotedLength > 0) return [text.slice(start + 1, start + quotedLength - 1), quotedLength];
    const plainText = plainCell.exec(text)?.[0] ?? '';
    return [plainText, plainText.length];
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

/**
 * Removes the quotes around whole lines. A spreadsheet saves them if it took each line for one cell. Returns undefined
 * if the text was not saved in this way.
 */
export function withoutQuotesAroundLines(text: string): string | undefined {
  const lines = text.split('\n');
  const isWrapped = (line: string) => /^".*"$/.test(line) && !line.slice(1, -1).replaceAll('""', '').includes('"');
  const withQuotes = lines.filter((line) => line.includes('"'));
  const doMostLinesHaveQuotes = withQuotes.length * 2 > lines.filter(Boolean).length;
  if (!doMostLinesHaveQuotes || !withQuotes.every(isWrapped)) return undefined;
  return lines.map((line) => (isWrapped(line) ? line.slice(1, -1).replaceAll('""', '"') : line)).join('\n');
}
