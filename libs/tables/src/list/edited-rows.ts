import { textIn, type Cell } from '../cell';
import type { ListRow } from './kind';

/** The filled cells of a row in one line. */
export const rowText = (cells: readonly Cell[]): string => cells.map(textIn).filter(Boolean).join(' · ');

/** The rows that the person corrected or left out, for whoever approves the list. */
export const editedRows = (rows: readonly ListRow<unknown>[]) =>
  rows.flatMap(({ place, status, cells, original }) => {
    if (status !== 'LEFT_OUT' && !original) return [];
    // Of a long row, the cells that differ must not be cut off.
    const isLong = original && status !== 'LEFT_OUT' && Math.max(rowText(cells).length, rowText(original).length) > 200;
    const write = (some: readonly Cell[]) =>
      rowText(some.filter((_, at) => !isLong || cells[at] !== original[at])).slice(0, 200) || '–';
    return { row: place, inFile: write(original ?? cells), ...(status !== 'LEFT_OUT' && { corrected: write(cells) }) };
  });
