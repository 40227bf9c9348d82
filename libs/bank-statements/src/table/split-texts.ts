import { countBy, maxBy } from 'es-toolkit';
import type { Cell } from '@jointly/tables';

type Cells = readonly Cell[];

const isText = (cell: Cell = ''): boolean => /\p{L}{4}/u.test(`${cell}`);

function classifyCell(cell: Cell): string {
  if (isText(cell)) return 'w';
  return cell === '' ? ' ' : '1';
}

/** Writes a character for each cell: "w" for words, "1" for a figure or a day, and a blank for an empty cell. */
const describeShape = (cells: Cells): string => cells.map(classifyCell).join('');

/**
 * Repairs rows that have one cell too many, because a text such as "Dues, March" contains the separator. The first two
 * neighbouring cells of words are joined, if the row then has the shape of one of the other rows.
 */
export function joinSplitTexts(rows: readonly Cells[]): readonly Cells[] {
  const shapes = rows.map(describeShape).filter((shape) => shape.includes('1'));
  const rowsByWidth = countBy(shapes, ({ length }) => length);
  const usualWidth = Number(maxBy(Object.entries(rowsByWidth), ([, count]) => count)?.[0]);
  const usualShapes = new Set(shapes.filter(({ length }) => length === usualWidth));
  return rows.map((cells) => {
    if (cells.length !== usualWidth + 1) return cells;
    const index = describeShape(cells).indexOf('ww');
    if (index < 0) return cells;
    const joined = cells.toSpliced(index, 2, `${cells[index]} ${cells[index + 1]}`);
    return usualShapes.has(describeShape(joined)) ? joined : cells;
  });
}
