import { mapValues, pickBy, sortBy } from 'es-toolkit';
import { textIn, type Cell, type Line } from '../cell';
import { columnIndex, type ColumnChoice } from '../choices';
import type { Language } from '../figure';
import type { Columns, Table } from '../headings';
import { ListLine, type At } from './line';
import type { Report } from './report';

/** A table as the headings propose it, with its place in the list. */
export interface FoundTable<Meaning extends string> extends Table<Meaning> {
  /** Empty for a text. */
  readonly sheet: string;
  /** The text of the sheet above the headings. */
  readonly title: string;
  /** The language of most headings. */
  readonly language: Language;
}

/** One table of a list while it is read. */
export class ListTable<Meaning extends string> {
  readonly sheet: string;
  readonly title: string;
  readonly language: Language;
  /** Row 0, without cells, if the table has no headings. */
  readonly heading: Line;
  /** The lines to read, with totals. */
  readonly lines: ListLine<Meaning>[] = [];
  /** The lines that the person left out. They are not read, but a running balance still counts them. */
  readonly leftOut: ListLine<Meaning>[] = [];
  /** What the person said that a column contains, by its index. "none" leaves it out. */
  readonly chosen: ReadonlyMap<number, string>;
  columns: Columns<Meaning>;

  /** @param prefix what stands before the number of a row in its place, such as "Seed!" */
  constructor(
    found: FoundTable<Meaning>,
    readonly prefix: string,
    readonly report: Report,
    choices: readonly ColumnChoice[] = [],
    leftOut: ReadonlySet<string> = new Set(),
  ) {
    ({ sheet: this.sheet, title: this.title, language: this.language, heading: this.heading } = found);
    this.columns = found.columns;
    this.chosen = new Map(choices.map(({ column, meaning }) => [columnIndex(column), meaning]));
    const totals = new Set(found.totals);
    for (const one of sortBy([...found.lines, ...totals], ['row']))
      (leftOut.has(prefix + one.row) ? this.leftOut : this.lines).push(
        new ListLine(this, one.row, one.cells, totals.has(one)),
      );
  }

  headingOf(index: number): string {
    return textIn(this.heading.cells[index]).slice(0, 60);
  }

  /** The filled cells of these columns, without those of totals. */
  cells(...all: readonly At<Meaning>[]): Cell[] {
    return this.lines
      .flatMap((line) => (line.isTotal ? [] : all.map((at) => line.cell(at))))
      .filter((one) => one !== '');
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
