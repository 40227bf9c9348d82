// Draws each figure of a table of months as a small line. The table below has the same numbers for screen readers.
import type { FigureTable } from '@jointly/audit';
import { formatCell, readNumber } from './cells';

const width = 200;
const height = 48;

export function Charts({ table: { columns, rows }, locale }: { readonly table: FigureTable; readonly locale: string }) {
  return (
    <div class="charts" aria-hidden="true">
      {columns.map((label, index) => {
        const values = rows.map(({ cells }) => readNumber(cells[index]));
        if (rows.length < 2 || !values.some(Boolean)) return null;
        return (
          <div>
            <small>{label}</small>
            <b>{formatCell(rows.at(-1)?.cells[index], locale)}</b>
            <svg viewBox={`-2 -2 ${width + 4} ${height + 4}`}>
              <polyline points={listPoints(values)} />
            </svg>
          </div>
        );
      })}
    </div>
  );
}

/** The scale includes zero, so that a small change does not look like a large one. */
function listPoints(values: readonly (number | undefined)[]): string {
  const known = values.filter((value) => value !== undefined);
  const highest = Math.max(0, ...known);
  const lowest = Math.min(0, ...known);
  const toPoint = (value: number, index: number) =>
    `${(index / (values.length - 1)) * width},${((highest - value) / (highest - lowest)) * height}`;
  return values.flatMap((value, index) => (value === undefined ? [] : toPoint(value, index))).join(' ');
}
