// Checks the totals in one column of an imported list. Take the cells 10, 20, "Subtotal 30", 5 and "Total 35". The
// start and each total are "borders", at which the running sums are 0, 30 and 35. A total fits if it is the difference
// between its own border and another one: 30 - 0, and 35 - 0.
import { minBy, round, sum } from 'es-toolkit';
import type { Cell } from '../cell';
import { writtenFigure } from '../figure';
import type { Sums } from './kind';

/** A total of a year reaches over twelve subtotals. The limit keeps the work linear. */
const mostSections = 13;

/** The running sums of one column. Its totals and headings divide it into sections. */
export class SummedColumn {
  /** The units and currencies of its figures. */
  readonly measures = new Set<string>();
  /** The figures that a total may or may not include. An unreadable one is NaN. */
  private readonly doubts = { count: 0, sum: 0 };
  /**
   * A list may total its cells in several ways, such as with or without freight. There is one running sum for each way.
   * The first takes the cells as they stand.
   */
  private sums: readonly number[] = [];
  private readonly sumsAtBorders = [this.sums];
  private readonly sumsAtRows = new Set([0]);
  private count = 0;

  /** Adds one row, with its figure for each way of counting. */
  add(figures: readonly number[]): void {
    this.sums = figures.map((figure, way) => (this.sums[way] ?? 0) + (figure || 0));
    this.sumsAtRows.add(round(this.sums[0] ?? 0, 3));
    if (figures[0]) this.count++;
  }

  /** Notes a figure that may explain a wrong total, such as that of a row that the person left out. */
  doubt(figure: number): void {
    if (figure !== 0) this.doubts.count++;
    this.doubts.sum += Math.abs(figure);
  }

  /** Ends a section, unless it is empty. Returns the number of the border. */
  endSection(): number {
    if (this.sumsAtBorders.at(-1) !== this.sums) this.sumsAtBorders.push(this.sums);
    return this.sumsAtBorders.length - 1;
  }

  /**
   * Compares a total with the sections above and below its border. Its sign is ignored, since expenses are often
   * totalled without their minus.
   * @param openings the balances that a total may begin with
   */
  compare(border: number, cell: Cell, { read, decimals }: Sums<string>, openings: readonly number[]) {
    const { sums, sumsAtBorders, sumsAtRows, doubts, count } = this;
    const here = sumsAtBorders[border] ?? [];
    const nearBorders = sumsAtBorders.slice(Math.max(1, border - mostSections), border + mostSections);
    const ends = [sumsAtBorders[0], ...nearBorders, sums].filter((end) => end !== here);
    const listSums = (way: number) => ends.map((end) => (here[way] ?? 0) - (end?.[way] ?? 0));
    // "1.250" gives two possible totals: 1250 and 1.25.
    const written = typeof cell === 'string' ? writtenFigure(cell) : undefined;
    const totals = written?.values.map(({ value }) => Number(value)) ?? [Math.abs(read(cell))];
    const findGap = (figure: number) => Math.min(...totals.map((total) => Math.abs(Math.abs(figure) - total)));
    const gaps = sums.flatMap((_, way) => listSums(way).map(findGap));
    // Each cell may be rounded, and a total may be shown without its decimals.
    const roundingOfCell = Math.min(10 ** -decimals, 0.005 + sum(totals) / 1_000);
    const tolerance = Math.sqrt(count) * roundingOfCell + (written && !written.values[0].mark ? 0.5 : 0);
    // One doubtful figure must match the gap. Several explain any gap up to their sum.
    const isExplained = (gap: number) =>
      (doubts.count > 1 ? gap - doubts.sum : Math.abs(gap - doubts.sum)) <= tolerance;
    const [above = 0] = here;
    const [before = 0] = sumsAtBorders[border - 1] ?? [];
    return {
      fits: count > 0 && gaps.some((gap) => gap <= tolerance),
      // A total that does not fit proves no mistake in these cases.
      isUnclear:
        count === 0 ||
        this.measures.size > 1 ||
        Number.isNaN(doubts.sum + sum(totals)) ||
        gaps.some(isExplained) ||
        openings.some((opening) => findGap(above + opening) <= tolerance),
      // It is the sum of some rows right above or below, although they are no whole section.
      fitsSomeRows: totals.some((total) => [above - total, above + total].some((end) => sumsAtRows.has(round(end, 3)))),
      // The person is shown this sum beside a wrong total.
      nearestSum: minBy(border > 0 ? [above, above - before] : sums.slice(0, 1), findGap) ?? 0,
    };
  }
}
