// Printed order sheets have headings over two rows, and tables side by side. Both become one plain table.
import { chunk, range } from 'es-toolkit';
import { isFilled, textIn, type Cell, type Rows } from '../cell';
import { tableFinder } from '../list/find-tables';
import type { FoundTable } from '../list/find-tables';
import { listPrices } from './meanings';

type Cells = readonly Cell[];

const mostRowsSearched = 100;

/** Joins headings that span two rows, or stacks tables that stand side by side. Other rows are returned unchanged. */
export function asPlainTable(rows: Rows): Rows {
  const findTables = tableFinder('prices');
  const tables = findTables('', rows.slice(0, mostRowsSearched));
  const usableTable = tables.find(hasNameAndPrice);
  if (usableTable) return tables.length > 1 ? rows : stackSideBySide(rows, usableTable.heading.row);
  // The row of headings that was found can be the lower or the upper one of two. Rows count from 1, indexes from 0.
  const upperIndexes = tables.flatMap(({ heading }) => [heading.row - 2, heading.row - 1]);
  for (const upperIndex of upperIndexes) {
    const upper = rows[upperIndex] ?? [];
    const lower = rows[upperIndex + 1] ?? [];
    if (!canBeHeadings(upper) || !canBeHeadings(lower)) continue;
    const joined = joinHeadings(upper, lower);
    if (findTables('', [joined]).some(hasNameAndPrice)) return rows.with(upperIndex, []).with(upperIndex + 1, joined);
  }
  return tables.length === 1 ? stackSideBySide(rows, tables[0]?.heading.row ?? 0) : rows;
}

function hasNameAndPrice({ columns, proposed }: FoundTable<string>): boolean {
  const hasColumn = (meaning: string) => columns[meaning] ?? proposed[meaning];
  return ['name', 'article'].some(hasColumn) && listPrices.some(hasColumn);
}

/** A row of headings has several texts, and no figure such as "2.50". */
const canBeHeadings = (cells: Cells): boolean =>
  cells.filter(textIn).length > 1 && !cells.some((cell) => /^[1-9][\d.,]*$/.test(`${cell}`));

/** "Price" above "in euros" becomes "Price in euros". */
function joinHeadings(upper: Cells, lower: Cells): string[] {
  return range(Math.max(upper.length, lower.length)).map((column) => {
    const texts = [upper[column], lower[column]].map(textIn);
    return texts.filter((text) => /\p{L}/u.test(text)).join(' ');
  });
}

/** If the very same headings repeat to the right, as in "Name, Price, Name, Price", those tables go below the first. */
function stackSideBySide(rows: Rows, headingRow: number): Rows {
  const headings = rows[headingRow - 1] ?? [];
  const start = headings.findIndex(isFilled);
  // A table is as wide as the distance at which its first heading comes again.
  const width = headings.indexOf(headings[start] ?? '', start + 1) - start;
  if (width <= 1) return rows;
  const headingsByTable = chunk(headings.slice(start), width)
    .map((cells) => cells.join('\t').trimEnd())
    .filter(Boolean);
  if (headingsByTable.length < 2 || new Set(headingsByTable).size > 1) return rows;
  // Cells to the left of the first heading stay with the first table.
  const takeTableCells = (cells: Cells, tableIndex: number) => [
    ...cells.slice(0, start).map((cell) => (tableIndex === 0 ? cell : '')),
    ...cells.slice(start + tableIndex * width, start + (tableIndex + 1) * width),
  ];
  const stackedRows = range(headingsByTable.length).flatMap((tableIndex) =>
    rows.slice(headingRow).map((cells) => takeTableCells(cells, tableIndex)),
  );
  return [...rows.slice(0, headingRow - 1), takeTableCells(headings, 0), ...stackedRows];
}
