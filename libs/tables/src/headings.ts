import { orderBy } from 'es-toolkit';
import type { Cell, Line } from './cell';
import { columnIndex, type ColumnChoice } from './choices';
import { writtenDay } from './day';

/** The names of each column in lists, in every language. Letter case, accents, blanks and punctuation are ignored. */
export type Headings<Column extends string> = Readonly<Record<Column, readonly string[]>>;

/** The indexes of the columns that have each meaning. */
export type Columns<Meaning extends string> = Readonly<Partial<Record<Meaning, readonly number[] | undefined>>>;

export interface Table<Column extends string> {
  /** The row with the headings. */
  readonly heading: Line;
  /**
   * The index of each column. "Phone 1" and "Phone 2" are both "phone"; a column with exactly this name comes first.
   */
  readonly columns: Readonly<Partial<Record<Column, readonly number[]>>>;
  /** The rows below the headings, without empty ones and repeated headings. */
  readonly lines: readonly Line[];
  /** Rows with totals: "Total", "Somme", "Suma". */
  readonly totals: readonly Line[];
}

const totalWords = /^(?:(?:grand|sub|sous|gran) ?)?(?:total|totals|totaux|totales|sum|somme|suma)(?=$|\P{L})/u;

interface Name<Column> {
  readonly column: Column;
  readonly words: string;
  readonly joined: string;
}

const listNames = (headings: Headings<string>): Name<string>[] =>
  Object.entries(headings).flatMap(([column, names]) =>
    names.map((name) => ({ column, words: ` ${wordsOf(name)} `, joined: wordsOf(name).replaceAll(' ', '') })),
  );

/** A cache of `listNames`, since many rows are compared with the same headings. */
const knownNames = new WeakMap<object, readonly Name<string>[]>();

function cachedNames<Column extends string>(headings: Headings<Column>): readonly Name<Column>[] {
  if (!knownNames.has(headings)) knownNames.set(headings, listNames(headings));
  return knownNames.get(headings) as readonly Name<Column>[];
}

/**
 * Finds the row with the most known headings, at least two, among the first 100 rows, and the rows below it. Rows above
 * it are a title.
 */
export function findTable<Column extends string>(
  rows: readonly (readonly Cell[])[],
  headings: Headings<Column>,
): Table<Column> | undefined {
  const known = cachedNames(headings);
  const found = rows
    .slice(0, 100)
    .map((cells) => (hasNumber(cells) ? [] : cells.map((cell) => matchColumn(cell, known))));
  // A row of names, such as "Village Mill", can contain as many known words. Whole headings count more.
  const scores = found.map((cells) =>
    countColumns(cells) < 2 ? 0 : countColumns(cells) + countExactColumns(cells) / 2,
  );
  const headingIndex = scores.indexOf(Math.max(2, ...scores));
  return headingIndex < 0 ? undefined : tableBelow(rows, headingIndex, found[headingIndex]!);
}

type Matches = readonly (Match<string> | undefined)[];
const countColumns = (cells: Matches): number => new Set(cells.flatMap((cell) => cell?.column ?? [])).size;
const countExactColumns = (cells: Matches): number => countColumns(cells.filter((cell) => cell?.isExact));

/**
 * The table of a list with the columns that a person chose, even if its headings are unknown. They are then in the first
 * row with several cells, unless that has figures: a list without headings has an empty row 0 in their place.
 */
export function chosenTable<Column extends string>(
  rows: readonly (readonly Cell[])[],
  headings: Headings<Column>,
  choices: readonly ColumnChoice[] = [],
): Table<Column> {
  const table = findTable(rows, headings) ?? unknownTable(rows, headings);
  const chosen = new Map(choices.map(({ column, meaning }) => [columnIndex(column), meaning]));
  const columns = (Object.keys(headings) as Column[]).flatMap((name) => {
    const found = table.columns[name]?.filter((index) => !chosen.has(index)) ?? [];
    const places = [...[...chosen.keys()].filter((index) => chosen.get(index) === name), ...found];
    return places.length > 0 ? [[name, places] as const] : [];
  });
  return { ...table, columns: Object.fromEntries(columns) as unknown as Table<Column>['columns'] };
}

function unknownTable<Column extends string>(rows: readonly (readonly Cell[])[], headings: Headings<Column>) {
  // A letterhead has fewer cells in a row than the table below it.
  const widths = rows.slice(0, 200).map((cells) => cells.filter((cell) => cell !== '').length);
  const wide = widths.filter((width) => width > 1).sort((one, other) => one - other);
  const first = widths.findIndex((width) => width >= Math.max(2, wide[wide.length >> 1]! * 0.7));
  const cells = rows[first] ?? [];
  const hasFigures = hasNumber(cells) || cells.some((cell) => /^[\d.,\s-]+$/.test(`${cell}`));
  const found = hasFigures ? [] : cells.map((cell) => matchColumn(cell, cachedNames(headings)));
  return tableBelow(rows, hasFigures ? -1 : first, found);
}

function tableBelow<Column extends string>(
  rows: readonly (readonly Cell[])[],
  headingIndex: number,
  found: readonly (Match<Column> | undefined)[],
): Table<Column> {
  const below = rows.map((cells, index) => ({ row: index + 1, cells })).slice(headingIndex + 1);
  const isHeading = repeatsRow(rows[headingIndex] ?? []);
  const lines = below.filter(({ cells }) => cells.some((cell) => cell !== '') && !isHeading(cells));
  return {
    heading: { row: headingIndex + 1, cells: rows[headingIndex] ?? [] },
    columns: columnIndexes(found),
    lines: lines.filter(({ cells }) => !isTotal(cells)),
    totals: lines.filter(({ cells }) => isTotal(cells)),
  };
}

/** A part of a list that has headings of its own. */
export interface Section {
  readonly rows: readonly (readonly Cell[])[];
  /** The number of rows above it. */
  readonly start: number;
}

/** The tables of a list, such as one for each month. A row with other headings than before begins a new one. */
export function sectionsOf(rows: readonly (readonly Cell[])[], headings: Headings<string>): Section[] {
  let lastHeadings = '';
  const starts = [...rows.keys()].filter((index) => {
    const rowText = rows[index]!.join('|');
    if (rowText === lastHeadings || /(^|\|)[\d+-]|\d{3}/.test(rowText)) return false;
    const found = rows[index]!.map((cell) => matchColumn(cell, cachedNames(headings)));
    // Below the first headings, and in a row with digits, it takes two whole ones to begin a table.
    if ((lastHeadings || /\d/.test(rowText) ? countExactColumns : countColumns)(found) < 2) return false;
    lastHeadings = rowText;
    return true;
  });
  if (starts.length < 2) return [{ rows, start: 0 }];
  // What stands alone above headings is their title.
  const titled = starts.map((start, index) => {
    while (start > 0 && (index === 0 || rows[start - 1]!.filter((cell) => cell !== '').length < 2)) start--;
    return start;
  });
  return titled.map((start, index) => ({ start, rows: rows.slice(start, titled[index + 1]) }));
}

/** Whether a row has a telephone number, a day or another long number, and so is not one with headings. */
const hasNumber = (cells: readonly Cell[]): boolean =>
  cells.some((cell) => typeof cell === 'number' || /\d(?:\D?\d){6}/.test(cell) || writtenDay(cell));

interface Match<Column> {
  readonly column: Column;
  readonly isExact: boolean;
}

/**
 * The column whose name equals the cell, or else the one with the longest name that the cell contains as whole words.
 * "Name of owner" is the owner's name.
 */
function matchColumn<Column>(cell: Cell, known: readonly Name<Column>[]): Match<Column> | undefined {
  if (typeof cell === 'number' || cell === '' || cell.length > 60) return undefined;
  const heading = ` ${wordsOf(cell)} `;
  const joined = heading.replaceAll(' ', '');
  const exact = known.find((name) => name.joined === joined);
  if (exact) return { column: exact.column, isExact: true };
  const contained = known.filter(({ words }) => heading.includes(words));
  const [longest] = orderBy(contained, [(one) => one.words.length], ['desc']);
  return longest && { column: longest.column, isExact: false };
}

/** The indexes of each column's cells. Those with exactly its name come first. */
function columnIndexes<Column extends string>(found: readonly (Match<Column> | undefined)[]) {
  const columns: Partial<Record<Column, number[]>> = {};
  for (const isExact of [true, false])
    found.forEach((match, index) => {
      if (match?.isExact === isExact) (columns[match.column] ??= []).push(index);
    });
  return columns;
}

/** "  Téléphone n° " is "telephone n". */
export const wordsOf = (text: string): string =>
  text
    .normalize('NFD')
    .replace(/\p{M}/gu, '')
    .toUpperCase() // makes "ı" equal to "i", and "ß" to "ss"
    .toLowerCase()
    .replace(/[^\p{L}\p{N}]+/gu, ' ')
    .trim();

const repeatsRow = (heading: readonly Cell[]) => (cells: readonly Cell[]) =>
  cells.every((cell, index) => cell === (heading[index] ?? ''));

/**
 * A row is a total if its only text begins with one of `totalWords`. If the row also has a day, nothing may follow the
 * word, because "Total Repairs" is then an enterprise.
 */
function isTotal(cells: readonly Cell[]): boolean {
  const words = cells.filter((cell) => typeof cell === 'string' && /\p{L}/u.test(cell));
  const firstText = wordsOf(String(words[0]));
  if (words.length !== 1 || !totalWords.test(firstText)) return false;
  const isDated = cells.some((cell) => typeof cell === 'string' && writtenDay(cell) !== undefined);
  return !isDated || firstText.replace(totalWords, '') === '';
}
