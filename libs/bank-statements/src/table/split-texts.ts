import { countBy, maxBy } from 'es-toolkit';
import type { Cell } from '@jointly/tables';

type Cells = readonly Cell[];

const isText = (cell: Cell = ''): boolean => /\p{L}{4}/u.test(`${cell}`);

/** Which cells have words, which have only a figure or a day, and which are empty. */
const shapeOf = (cells: Cells): string => cells.map((cell) => (isText(cell) ? 'w' : cell === '' ? ' ' : '1')).join('');

/**
 * A separator within a text makes one cell too many. Its two parts are joined if the row then looks like one of the
 * others.
 */
export function joinSplitTexts(rows: readonly Cells[]): readonly Cells[] {
  const shapes = rows.map(shapeOf).filter((shape) => shape.includes('1'));
  const [width] = maxBy(Object.entries(countBy(shapes, ({ length }) => length)), ([, count]) => count) ?? [];
  const usual = new Set(shapes.filter(({ length }) => length === Number(width)));
  return rows.map((cells) => {
    const at = cells.length === Number(width) + 1 ? shapeOf(cells).indexOf('ww') : -1;
    const joined = cells.toSpliced(at, 2, `${cells[at]} ${cells[at + 1]}`);
    return at >= 0 && usual.has(shapeOf(joined)) ? joined : cells;
  });
}
