/**
 * The content of a cell; '' if it is empty. Numbers and days of a workbook are exact: a number is a number, and a day
 * is "2027-01-18", followed by its time if there is one. Everything else is text as it was written.
 */
export type Cell = string | number;

export type Rows = readonly (readonly Cell[])[];

export const isFilled = (cell: Cell): boolean => cell !== '';

/** A text without blanks around it, and without the invisible marks of direction that come with copied text. */
export const visibleText = (text: string): string =>
  text.replace(/[\u061c\u200b\u200e\u200f\u202a-\u202e\u2066-\u2069\ufeff]/g, '').trim();

/** The text with 0 to 9 in place of Arabic, Persian and full-width digits, and with plain marks between them. */
export const withPlainDigits = (text: string): string =>
  !/[\u0660-\uff19]/.test(text)
    ? text
    : text
        .replace(/[\u0660-\u0669\u06f0-\u06f9]/g, (digit) => `${digit.charCodeAt(0) % 16}`)
        .replace(/[\uff0b-\uff19]/g, (sign) => sign.normalize('NFKC'))
        .replaceAll('\u066b', '.')
        .replaceAll('\u066c', ' ');

/** The letters and currency signs of a text, without accents and in lower case. */
export const plainLetters = (text: string): string =>
  text
    .normalize('NFD')
    .replace(/[^\p{L}\p{Sc}]/gu, '')
    .toLowerCase();

/** The content of a cell in one line, without blanks around it. */
export const textIn = (cell: Cell | undefined): string =>
  String(cell ?? '')
    .replace(/\s{2,}|[^\S ]/g, ' ')
    .trim();

/** Whether at least so many cells pass a test. It stops once that is certain, since a column can be long. */
export function hasAtLeast<Item>(count: number, cells: readonly Item[], test: (cell: Item) => boolean): boolean {
  let passed = 0;
  for (const [index, cell] of cells.entries()) {
    if (test(cell)) passed++;
    if (passed >= count) return true;
    const untested = cells.length - index - 1;
    if (passed + untested < count) return false;
  }
  return false;
}

export interface Line {
  /** The row number that a spreadsheet shows, from 1. */
  readonly row: number;
  readonly cells: readonly Cell[];
}

/**
 * The cells that are merged over several rows. A key is the first row's number and the column's index, and its value is
 * the last row's number. So A2 to A5 is "2 0" with the value 5.
 */
export type Merged = ReadonlyMap<string, number>;
