// Finds the table in a bank's list, and what its columns contain.
import {
  chosenTable,
  columnIndex,
  describeColumns,
  withDayForNumber,
  writtenDay,
  type Cell,
  type ColumnChoice,
  type ListColumn,
} from '@jointly/tables';
import { findColumns, type Columns, type Line } from './columns';
import { bankHeadings, bankMeanings } from './headings';
import { AmbiguousList } from '../list';

type Rows = readonly (readonly Cell[])[];

/** The headings, the lines below them, and the columns by what the headings or the person say. */
export function findTable(rows: Rows, choices: readonly ColumnChoice[] = []) {
  // A column that is left out is not searched for days or amounts either. A chosen day counts before all others.
  const roleOf = (meaning: string) =>
    meaning === 'day' ? 'bookingDay' : bankMeanings.some((known) => known === meaning) ? meaning : 'other';
  const roles = choices.map(({ column, meaning }) => ({ column, meaning: roleOf(meaning) }));
  const found = chosenTable(rows, bankHeadings, roles);
  // A row with a date is a booking, even if its texts look like headings.
  const isHeaded = found.heading.row > 0 && !found.heading.cells.some((cell) => writtenDay(String(cell)));
  const { heading, columns: headed } = isHeaded ? found : chosenTable([], bankHeadings, roles);
  const numbered = rows.map((cells, index) => ({ row: index + 1, cells }));
  const given = isHeaded ? found.lines : numbered.filter(({ cells }) => cells.some((cell) => cell !== ''));
  // Without headings, the table is as wide as its median row.
  const width = isHeaded
    ? heading.cells.length
    : (given.map(({ cells }) => cells.length).sort((a, b) => a - b)[(given.length - 1) >> 1] ?? 0);
  const days = [headed.bookingDay ?? [], headed.day ?? []].flat();
  const lines = given.map(({ row, cells }) => ({
    row,
    cells: withoutExtraCell(cells, width).map((cell, column) =>
      days.includes(column) ? withDayForNumber(cell) : cell,
    ),
  }));
  return { heading, headed, lines };
}

/** A separator within a text makes one cell too many, which moves the amount into the next column. */
function withoutExtraCell(cells: readonly Cell[], width: number): readonly Cell[] {
  if (cells.length !== width + 1 || !/\d/.test(String(cells.at(-1)))) return cells;
  const isText = (cell: Cell = '') => /\p{L}{4}/u.test(String(cell)) && !writtenDay(String(cell));
  const at = cells.findIndex((cell, index) => isText(cell) && isText(cells[index + 1]));
  return at < 0 ? cells : cells.toSpliced(at, 2, `${cells[at]} ${cells[at + 1]}`);
}

/** The columns with what each is taken for. Where that is not clear, they have what their headings say. */
export function describeBankColumns(rows: Rows, currency: string, choices: readonly ColumnChoice[] = []): ListColumn[] {
  const table = findTable(rows, choices);
  const found: Partial<Record<keyof Columns, number | readonly number[] | undefined>> = findColumnsIfClear(
    table.headed,
    table.lines,
    currency,
  ) ?? { ...table.headed, day: table.headed.bookingDay ?? table.headed.day };
  const chosen = new Map(choices.map(({ column, meaning }) => [columnIndex(column), meaning]));
  return describeColumns(
    table,
    (index) => chosen.get(index) ?? bankMeanings.find((one) => [found[one]].flat().includes(index)),
  );
}

function findColumnsIfClear(headed: Parameters<typeof findColumns>[0], lines: readonly Line[], currency: string) {
  try {
    return findColumns(headed, lines, currency);
  } catch (error) {
    if (error instanceof AmbiguousList) return undefined;
    throw error;
  }
}
