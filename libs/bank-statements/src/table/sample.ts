// A "meaning" is what a column holds, such as the day or the amount. `table.columns` has the columns for each meaning.
// `table.proposed` has those whose heading only hints at it, and `table.chosen` those that the person has explained.
import { memoize, range } from 'es-toolkit';
import { hasAtLeast, withDayForNumber, writtenDay, type Cell } from '@jointly/tables';
import type { BankLine, BankTable, Meaning } from './meanings';

export const isDay = (cell: Cell): boolean => typeof cell === 'string' && writtenDay(cell) !== undefined;

/** Whether a cell is empty or has only a dash, as banks write it in the unused one of two columns. */
export const isBlank = (cell: Cell): boolean => /^[-–—]?$/.test(`${cell}`);

export const dayMeanings = ['bookingDay', 'day', 'startDay', 'valueDay'] as const;

/** The first bookings of a table, whose cells show what each column contains. */
export class Sample {
  readonly lines: readonly BankLine[];
  /** The columns that the person has not left out. */
  readonly columns: readonly number[];
  /** The columns whose heading says nothing, and that the person did not explain. */
  readonly unknown: readonly number[];
  private readonly filledCells = memoize((column: number) =>
    this.lines.map((line) => line.cell(column)).filter((cell) => !isBlank(cell)),
  );

  constructor(readonly table: BankTable) {
    const dayColumns = this.headed(...dayMeanings);
    // Titles, totals and notes between the bookings have no day.
    const hasDay = ({ cells }: BankLine) =>
      cells.some((cell, column) => isDay(dayColumns.includes(column) ? withDayForNumber(cell) : cell));
    const firstLines = [...table.lines, ...table.leftOut].slice(0, 1_000);
    // Rows need no day of their own if the person typed one in place of a column, or can still be asked for it.
    const hasTypedDay = table.constants['day'] !== undefined;
    const mayGetDay = hasTypedDay || !table.report.isUnattended;
    const isUndated = (hasTypedDay && dayColumns.length === 0) || (mayGetDay && !firstLines.some(hasDay));
    const bookings = firstLines.filter((line) => (isUndated ? !line.isTotal : hasDay(line)));
    const widths = bookings.map(({ cells }) => cells.length).sort((left, right) => left - right);
    const medianWidth = widths[Math.floor((widths.length - 1) / 2)] ?? 0;
    const width = Math.max(table.heading.cells.length, medianWidth);
    // In a row with a cell too many, the cells are not below their headings.
    this.lines = bookings.filter(({ cells }) => cells.length <= width);
    this.columns = range(Math.min(200, width)).filter((column) => table.chosen.get(column) !== 'none');
    const knownColumns = Object.values(table.columns).flat();
    this.unknown = this.columns.filter((column) => !knownColumns.includes(column));
  }

  /** The columns that headings or the person propose for these meanings. */
  headed(...meanings: readonly Meaning[]): number[] {
    return this.table.columnsFor(...meanings);
  }

  /** The columns that the person chose for these meanings, or whose whole heading is a known term for one of them. */
  whole(...meanings: readonly Meaning[]): number[] {
    const { proposed, chosen } = this.table;
    const partlyKnownColumns = meanings.flatMap((meaning) => proposed[meaning] ?? []);
    return this.headed(...meanings).filter((column) => chosen.has(column) || !partlyKnownColumns.includes(column));
  }

  /** Whether the person chose a column for one of these meanings. */
  isChosen(...meanings: readonly Meaning[]): boolean {
    return this.headed(...meanings).some((column) => this.table.chosen.has(column));
  }

  /** The columns in which at least this share of the filled cells meet a condition. */
  columnsWith(test: (cell: Cell) => boolean, among = this.columns, share = 0.5): number[] {
    return among.filter((column) => {
      const cells = this.filledCells(column);
      return hasAtLeast(share * cells.length, cells, test);
    });
  }
}
