// Describes the rows of an imported list that the person corrected or left out, so that a second person can check them.
import { maxBy, range } from 'es-toolkit';
import { textIn, type Cell } from '../cell';
import type { ListRow } from './reading';

/** The filled cells of a row in one line. */
export const rowText = (cells: readonly Cell[]): string => cells.map(textIn).filter(Boolean).join(' · ');

const isWide = (cells: readonly Cell[]): boolean => cells.filter(textIn).length > 6 || rowText(cells).length > 200;

/**
 * Returns the cells of a corrected row before and after the correction. A wide row is reduced to its changed cells and
 * its longest unchanged text, which serves as its name.
 */
function beforeAndAfter({ cells, original = cells, headings = [] }: ListRow<unknown>): (readonly Cell[])[] {
  const versions = [original, cells];
  if (!versions.some(isWide)) return versions;
  const changedIndexes = range(Math.max(cells.length, original.length)).filter(
    (index) => textIn(cells[index]) !== textIn(original[index]),
  );
  const unchangedTexts = cells.filter((_, index) => !changedIndexes.includes(index)).map(textIn);
  const name = maxBy(unchangedTexts, ({ length }) => length)?.slice(0, 50) ?? '';
  const withHeading = (index: number, cell?: Cell) =>
    [textIn(headings[index]), textIn(cell) || '–'].filter(Boolean).join(': ');
  return versions.map((version) => [name, ...changedIndexes.map((index) => withHeading(index, version[index]))]);
}

/** Writes a row as one line of at most 200 characters, or as a dash if the row is empty. */
const toShortText = (cells: readonly Cell[] = []): string => rowText(cells).slice(0, 200) || '–';

/** The rows that the person corrected or left out, for whoever approves the list. */
export const editedRows = (rows: readonly ListRow<unknown>[]) =>
  rows.flatMap((row): { row: string; inFile: string; corrected?: string }[] => {
    if (row.status === 'LEFT_OUT') return [{ row: row.place, inFile: toShortText(row.original ?? row.cells) }];
    if (!row.original) return [];
    const [before, after] = beforeAndAfter(row);
    return [{ row: row.place, inFile: toShortText(before), corrected: toShortText(after) }];
  });
