// Splits a text into rows of cells. The text can be CSV with any common separator, a web page with a table, a bank's
// bookings that were copied from a PDF, or columns that are aligned with spaces.
import { parse } from 'papaparse';
import { maxBy } from 'es-toolkit';
import { visibleText, type Cell } from './cell';
import { textMark } from './csv';
import { rowsOfHtml } from './html';
import { splitLoosely, withoutQuotesAroundLines } from './quotes';
import { maxCells } from './sheet-size';
import { UnreadableTable } from './unreadable';

/**
 * The possible separators, the most reliable first. A comma may be part of figures and names, and a tab hardly ever is.
 */
const separators = ['\t', ';', '|', ','];
/** A cell in quotes may contain any separator. */
const quotedCell = /(?<=^|[,;])(?:"[^"]*")+(?=[,;]|$)/gm;
/** Whether columns are aligned with spaces. Cells between commas may be padded with them. */
const alignedColumnsPattern = /[^\s,] {2,}[^\s,]/;

/**
 * Splits a text into rows. Empty rows are kept, so that row numbers are those of a spreadsheet.
 * @param merged gets the merged cells of a web page
 */
export function rowsOfText(text: string, merged?: Map<string, number>): Cell[][] {
  const lines = text.replace(/^\uFEFF/, '').replace(/\r\n?/g, '\n');
  // For Excel, the first line can name the separator, as in "sep=;".
  const [declaration = '', separator] = /^sep=(.)\n/i.exec(lines) ?? [];
  const rest = lines.slice(declaration.length);
  const rows = separator
    ? split(rest, separator)
    : (rowsOfHtml(rest, merged) ?? splitCopiedBookings(rest) ?? splitBySeparator(rest));
  return rows.map((row) => row.map(cellText));
}

/**
 * Removes the tabs that banks put beside a figure so that a spreadsheet keeps it as text. Such a tab stands next to a
 * comma, a semicolon or a line's start or end. Returns undefined if the text has no such tabs, or has other tabs too.
 */
export function withoutPaddingTabs(text: string): string | undefined {
  if (!/\t"?[,;]|[,;]"?\t/.test(text)) return undefined;
  const unpadded = text.replace(/\t(?="?(?:[,;]|$))|(?<=(?:^|[,;])"?)\t/gm, '');
  return unpadded.includes('\t') ? undefined : unpadded;
}

function splitBySeparator(text: string): string[][] {
  const unwrappedText = withoutQuotesAroundLines(text);
  if (unwrappedText) {
    const innerSeparator = findSeparator(unwrappedText);
    // The lines may also be single quoted names with commas in them. Their heading then has no comma, so the lines are
    // split only if the first one has the separator.
    const [firstLine = ''] = unwrappedText.trimStart().split('\n', 1);
    if (innerSeparator && firstLine.includes(innerSeparator)) return split(unwrappedText, innerSeparator);
  }
  const separator = findSeparator(text);
  return separator ? split(text, separator) : columnsBySpaces(text.split('\n'));
}

/** A day, words and an amount with single blanks between them, as they are copied from a PDF. */
const booking = /^(\d[\d./-]{5,9}) (\p{L}(?:[^\s;|,]| (?! )){0,200}?) ([-+−]?\d{1,3}(?:[ .,]?\d{3})*[.,]\d\d)$/u;

/** Splits each line into its day, its words and its amount. Returns undefined unless most lines are such bookings. */
function splitCopiedBookings(text: string): string[][] | undefined {
  const lines = text.split('\n').map((line) => line.trim());
  const firstLines = lines.filter(Boolean).slice(0, 100);
  if (firstLines.filter((line) => booking.test(line)).length <= firstLines.length * 0.7) return undefined;
  // In "Order 12 318,40", the amount may be 318,40 or 12 318,40. Such a row is not split, so it is reported.
  return lines.map((line) => {
    const [, day, words, amount] = booking.exec(line) ?? [];
    if (!day || !words || !amount) return [line];
    return amount.includes(' ') ? [day, line] : [day, words, amount];
  });
}

function split(text: string, delimiter: string): string[][] {
  const { data, errors } = parse<string[]>(text, { delimiter, newline: '\n' });
  return errors.some(({ type }) => type === 'Quotes') ? splitLoosely(text, delimiter) : data;
}

/**
 * The first separator that gives most rows the same number of cells, or else the one that does so for the most rows.
 * Returns undefined if there is none, or if the columns are aligned with spaces.
 */
function findSeparator(text: string): string | undefined {
  const start = text.slice(0, 100_000);
  const masked = start.replace(quotedCell, (cell) => cell.replace(/[\t;|,]/g, ' '));
  const candidates = separators.map((separator) => ({ separator, share: evenness(split(masked, separator)) }));
  const filledLines = start.split('\n').filter((line) => line.trim());
  const mostHave = (pattern: RegExp) =>
    filledLines.filter((line) => pattern.test(line)).length >= filledLines.length * 0.7;
  // Commas that only stand between digits are decimal marks, if another separator makes a table too.
  const areCommasOnlyInFigures = !/(?<!\d),|,(?!\d)/.test(start);
  const neededShare = (separator: string) => (separator !== ',' && areCommasOnlyInFigures ? 0.5 : 0.7);
  const clearSeparator = candidates.find(({ separator, share }) => share >= neededShare(separator))?.separator;

  // A comma is a sure separator only if a quote or a letter follows it in most lines.
  const isSure = clearSeparator === ',' ? mostHave(/,["\p{L}]/u) : clearSeparator !== undefined;
  if (!isSure && mostHave(alignedColumnsPattern)) return undefined;
  if (clearSeparator) return clearSeparator;

  const frequentCandidates = candidates.filter(({ share }) => share >= 0.2);
  return maxBy(frequentCandidates, ({ share }) => share)?.separator;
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
  const table = lines.filter((line) => alignedColumnsPattern.test(line));
  const columnStarts = [...overlayLines(table).matchAll(/ {2,}/g)].map((gap) => gap.index + gap[0].length);
  if (table.length * columnStarts.length > maxCells) throw new UnreadableTable('TOO_MANY_CELLS');
  return lines.map((line) => {
    if (columnStarts.length === 0 || !alignedColumnsPattern.test(line)) return line.trim().split(/ {2,}/);
    return [0, ...columnStarts].map((start, index) => line.slice(start, columnStarts[index]));
  });
}

/** A line that has a space only where none of these lines has anything else. */
function overlayLines(lines: readonly string[]): string {
  const width = lines.reduce((widest, { length }) => Math.max(widest, length), 0);
  // 0x20 is a space, and 0x78 an "x".
  const marks = new Uint8Array(width).fill(0x20);
  for (const line of lines)
    for (let index = 0; index < line.length; index++) if (line[index] !== ' ') marks[index] = 0x78;
  return new TextDecoder().decode(marks);
}

/** Returns a cell's text without the marks in ="0911" and '0911, by which spreadsheets keep a figure as text. */
const cellText = (cell: string): string =>
  visibleText(cell)
    .replace(/^="(.*)"$/s, '$1')
    .replace(textMark, '');
