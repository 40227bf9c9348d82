import { parse } from 'papaparse';
import type { Cell } from './cell';
import { maxCells } from './sheet-size';
import { UnreadableTable } from './unreadable';

/** The first ones are more reliable: a comma may be part of figures and names, and a tab hardly ever is. */
const separators = ['\t', ';', '|', ','];
/** Whether columns are aligned with spaces. Cells between commas may be padded with them. */
const isSpaced = /[^\s,] {2,}[^\s,]/;

/** The rows of a text. Empty rows are kept, so that row numbers are those of a spreadsheet. */
export function rowsOfText(text: string): Cell[][] {
  const lines = text.replace(/^\uFEFF/, '').replace(/\r\n?/g, '\n');
  // For Excel, the first line can name the separator, as in "sep=;".
  const declaration = /^sep=(.)\n/i.exec(lines);
  const rest = declaration ? lines.slice(declaration[0].length) : lines;
  const separator = declaration?.[1] ?? separatorOf(rest);
  const rows = separator ? split(rest, separator) : columnsBySpaces(rest.split('\n'));
  return rows.map((row) => row.map(cellText));
}

/** A quote without a closing one is part of the text. Otherwise a cell like 12" pipe would include the rows below. */
function split(text: string, delimiter: string): string[][] {
  const { data, errors } = parse<string[]>(text, { delimiter, newline: '\n' });
  if (!errors.some(({ type }) => type === 'Quotes')) return data;
  return parse<string[]>(text, { delimiter, newline: '\n', quoteChar: '\0' }).data;
}

/**
 * The first separator that gives most rows the same number of cells, or else the one that does so for the most rows.
 * Returns undefined if there is none, or if the columns are aligned with spaces.
 */
function separatorOf(text: string): string | undefined {
  const start = text.slice(0, 100_000);
  const found = separators.map((separator) => ({ separator, share: evenness(split(start, separator)) }));
  const clearSeparator = found.find(({ share }) => share >= 0.7);
  const filledLines = start.split('\n').filter((line) => line.trim());
  const spacedLines = filledLines.filter((line) => isSpaced.test(line));
  if ((!clearSeparator || clearSeparator.separator === ',') && spacedLines.length >= filledLines.length * 0.7)
    return undefined;
  return (clearSeparator ?? found.filter(({ share }) => share >= 0.2).sort((one, other) => other.share - one.share)[0])
    ?.separator;
}

/** The share of non-empty rows that have the most frequent number of cells; 0 if that number is 1. */
function evenness(rows: readonly string[][]): number {
  const filledRows = rows.filter((row) => row.some((cell) => cell.trim()));
  const counts = new Map<number, number>();
  for (const { length } of filledRows) if (length > 1) counts.set(length, (counts.get(length) ?? 0) + 1);
  return Math.max(0, ...counts.values()) / Math.max(1, filledRows.length);
}

/**
 * Splits columns that are aligned with spaces: at places where every row has two or more, or else separately in each
 * row.
 */
function columnsBySpaces(lines: readonly string[]): string[][] {
  const table = lines.filter((line) => isSpaced.test(line));
  const columnStarts = [...overlaid(table).matchAll(/ {2,}/g)].map(({ index, 0: { length } }) => index + length);
  if (table.length * columnStarts.length > maxCells) throw new UnreadableTable('TOO_MANY_CELLS');
  return lines.map((line) => {
    if (columnStarts.length === 0 || !isSpaced.test(line)) return line.trim().split(/ {2,}/);
    return [0, ...columnStarts].map((start, at) => line.slice(start, columnStarts[at]));
  });
}

/** A line that has a space only where none of these lines has anything else. */
function overlaid(lines: readonly string[]): string {
  const width = lines.reduce((widest, { length }) => Math.max(widest, length), 0);
  const marks = new Uint8Array(width).fill(0x20);
  for (const line of lines) for (let at = 0; at < line.length; at++) if (line[at] !== ' ') marks[at] = 0x78;
  return new TextDecoder().decode(marks);
}

/** Spreadsheets write ="0911" and '0911 so that a cell stays text. */
const cellText = (cell: string): string =>
  cell
    .trim()
    .replace(/^="(.*)"$/s, '$1')
    .replace(/^'(?=[\d+])/, '');
