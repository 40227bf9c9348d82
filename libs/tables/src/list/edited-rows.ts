import { maxBy, range } from 'es-toolkit';
import { textIn, type Cell } from '../cell';
import type { ListRow } from './reading';

/** The filled cells of a row in one line. */
export const rowText = (cells: readonly Cell[]): string => cells.map(textIn).filter(Boolean).join(' · ');

const isWide = (cells: readonly Cell[]): boolean => cells.filter(textIn).length > 6 || rowText(cells).length > 200;

/** A corrected row before and after. Of a wide one, only its longest other text and the cells that differ. */
function beforeAndAfter({ cells, original = cells, headings = [] }: ListRow<unknown>): (readonly Cell[])[] {
  const both = [original, cells];
  if (!both.some(isWide)) return both;
  const changed = range(Math.max(cells.length, original.length)).filter(
    (at) => textIn(cells[at]) !== textIn(original[at]),
  );
  const kept = cells.filter((_, at) => !changed.includes(at)).map(textIn);
  const name = maxBy(kept, ({ length }) => length)?.slice(0, 50) ?? '';
  const withHeading = (at: number, cell?: Cell) =>
    [textIn(headings[at]), textIn(cell) || '–'].filter(Boolean).join(': ');
  return both.map((some) => [name, ...changed.map((at) => withHeading(at, some[at]))]);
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
