import type { Cell } from './cell';

/** Returns a copy of a row with another cell in one column. A row that is too short is filled up with empty cells. */
export function withCell(cells: readonly Cell[], column: number, cell: Cell): Cell[] {
  const length = Math.max(cells.length, column + 1);
  return Array.from({ length }, (_, index) => (index === column ? cell : (cells[index] ?? '')));
}
