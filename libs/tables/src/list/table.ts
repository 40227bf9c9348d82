import { mapValues, partition, pickBy } from 'es-toolkit';
import { isFilled, textIn, type Cell, type Line } from '../cell';
import { columnIndex, type ColumnChoice } from '../choices';
import type { Language } from '../figure';
import type { Columns } from '../headings';
import { ListLine, type At } from './line';
import type { Report } from './report';

/** A table as its headings propose it. */
export interface FoundTable<Meaning extends string> {
  /** Empty for a text. */
  readonly sheet: string;
  /** The text of the sheet above the headings. */
  readonly title: string;
  /** The language of most headings. */
  readonly language: Language;
  /** Row 0, without cells, if the table has no headings. */
  readonly heading: Line;
  readonly columns: Columns<Meaning>;
  /** The rows below the headings, without empty ones. */
  readonly lines: readonly Line[];
}

/** One table of a list while it is read. */
export class ListTable<Meaning extends string> implements FoundTable<Meaning> {
  readonly sheet;
  readonly title;
  readonly language;
  readonly heading;
  columns;
  readonly lines: ListLine<Meaning>[];
  /** The lines that the person left out. They are not read, but a running balance still counts them. */
  readonly leftOut: ListLine<Meaning>[];
  /** What the person said that a column contains, by its index. "none" leaves it out. */
  readonly chosen: ReadonlyMap<number, string>;

  /** @param prefix what stands before the number of a row in its place, such as "Seed!" */
  constructor(
    found: FoundTable<Meaning>,
    readonly prefix: string,
    readonly report: Report,
    choices: readonly ColumnChoice[] = [],
    leftOut?: ReadonlySet<string>,
  ) {
    this.sheet = found.sheet;
    this.title = found.title;
    this.language = found.language;
    this.heading = found.heading;
    this.columns = found.columns;
    this.chosen = new Map(choices.map(({ column, meaning }) => [columnIndex(column), meaning]));
    const lines = found.lines.map(({ row, cells }) => new ListLine(this, row, cells));
    [this.leftOut, this.lines] = partition(lines, ({ place }) => Boolean(leftOut?.has(place)));
  }

  headingOf(index: number): string {
    return textIn(this.heading.cells[index]).slice(0, 60);
  }

  /** The filled cells of these columns, without those of totals. */
  cells(...all: readonly At<Meaning>[]): Cell[] {
    return this.lines.flatMap((line) => (line.isTotal ? [] : all.map((at) => line.cell(at)))).filter(isFilled);
  }

  /** Whether more than half of the filled cells of a column pass the test. */
  hasMostly(at: At<Meaning>, test: (text: string) => boolean): boolean {
    const texts = this.cells(at).slice(0, 1_000).map(textIn);
    return texts.filter(test).length * 2 > texts.length;
  }

  /** Takes these columns, except where the person chose otherwise. */
  use(proposed: Columns<Meaning>, several: readonly Meaning[] = []): void {
    const chosen: Record<string, number[]> = {};
    for (const [index, meaning] of this.chosen) if (meaning !== 'none') (chosen[meaning] ??= []).push(index);
    const all = mapValues({ ...proposed, ...chosen }, (_, meaning: Meaning) => [
      ...(chosen[meaning] ?? []),
      ...(chosen[meaning] && !several.includes(meaning) ? [] : (proposed[meaning] ?? [])).filter(
        (index) => !this.chosen.has(index),
      ),
    ]);
    this.columns = pickBy(all, ({ length }) => length > 0) as Columns<Meaning>;
  }
}
