import { maxBy, range } from 'es-toolkit';
import { textIn, type Cell } from '../cell';
import type { ListRow } from './reading';

/** The filled cells of a row in one line. */
export const rowText = (cells: readonly Cell[]): string => cells.map(textIn).filter(Boolean).join(' · ');

const isWide = (cells: readonly Cell[]): boolean => cells.filter(textIn).length > 6 || rowText(cells).length > 200;

/** Returns a corrected row before and after. A wide row keeps only its longest other text and the changed cells. */
function beforeAndAfter({ cells, original = cells, headings = [] }: ListRow<unknown>): (readonly Cell[])[] {
  const versions = [original, cells];
  if (!versions.some(isWide)) return versions;
  const changed = range(Math.max(cells.length, original.length)).filter(
    (index) => textIn(cells[index]) !== textIn(original[index]),
  );
  const unchanged = cells.filter((_, index) => !changed.includes(index)).map(textIn);
  const name = maxBy(unchanged, ({ length }) => length)?.slice(0, 50) ?? '';
  const withHeading = (index: number, cell?: Cell) =>
    [textIn(headings[index]), textIn(cell) || '–'].filter(Boolean).join(': ');
  return versions.map((version) => [name, ...changed.map((index) => withHeading(index, version[index]))]);
}

const write = (cells: readonly Cell[] = []): string => rowText(cells).slice(0, 200) || '–';

/** The rows that the person corrected or left out, for whoever approves the list. */
export const editedRows = (rows: readonly ListRow<unknown>[]) =>
  rows.flatMap((row): { row: string; inFile: string; corrected?: string }[] => {
    if (row.status === 'LEFT_OUT') return [{ row: row.place, inFile: write(row.original ?? row.cells) }];
    if (!row.original) return [];
    const [before, after] = beforeAndAfter(row);
    return [{ row: row.place, inFile: write(before), corrected: write(after) }];
  });
