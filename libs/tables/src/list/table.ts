// A table of an imported list, while it is read. A column has a "meaning", such as "price".
import { intersection, mapValues, partition, pickBy, union, without } from 'es-toolkit';
import { isFilled, textIn, type Cell, type Line } from '../cell';
import { columnIndex, type ColumnChoice } from '../choices';
import type { Language } from '../figure';
import type { Columns } from '../headings';
import { ListLine, type At } from './line';
import type { Report } from './report';
import { isNothing } from './totals';

/** A table as its headings propose it. */
export interface FoundTable<Meaning extends string> {
  /** Empty for a text. */
  readonly sheet: string;
  /** The text of the sheet above the headings. */
  readonly title: string;
  /** The rows between the table before, if there is one, and the headings. */
  readonly above: readonly Line[];
  /** The language of most headings. */
  readonly language: Language;
  /** Row 0, without cells, if the table has no headings. */
  readonly heading: Line;
  /** Whether the person chose the row of the headings. */
  readonly isChosen?: boolean;
  /** The columns whose headings have no unknown words, by their meanings. */
  readonly columns: Columns<Meaning>;
  /** The columns whose headings have a known word among unknown ones. Their meanings are only guesses. */
  readonly proposed: Columns<Meaning>;
  /** The rows below the headings, without empty ones. */
  readonly lines: readonly Line[];
}

/** One table of a list while it is read. */
export class ListTable<Meaning extends string> implements FoundTable<Meaning> {
  readonly sheet;
  readonly title;
  readonly above;
  readonly language;
  readonly heading;
  columns;
  /** The columns by their whole headings alone. */
  readonly headed;
  readonly proposed;
  /** The values that the person gave for all rows, by their meanings. Beside a column, see `ListLine.fillEmpty`. */
  constants: Readonly<Partial<Record<string, string>>> = {};
  /** The meanings whose columns were picked without a question. See `ListKind.pickColumns`. */
  readonly picked = new Set<Meaning>();
  /** Whether the person has yet to say how a group of rows is read. See groups.ts. */
  hasOpenGroup = false;
  lines: ListLine<Meaning>[];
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
    this.above = found.above;
    this.language = found.language;
    this.heading = found.heading;
    this.columns = found.columns;
    this.headed = found.columns;
    this.proposed = found.proposed;
    this.chosen = new Map(choices.map(({ column, meaning }) => [columnIndex(column), meaning]));
    const lines = found.lines.flatMap(({ row, cells }) =>
      cells.every(isNothing) ? [] : new ListLine(this, row, cells),
    );
    [this.leftOut, this.lines] = partition(lines, ({ place }) => Boolean(leftOut?.has(place)));
  }

  headingOf(index: number): string {
    return textIn(this.heading.cells[index]).slice(0, 60);
  }

  /** The heading of the first column with this meaning. Empty if there is none. */
  headingFor(meaning: Meaning): string {
    return this.headingOf(this.columns[meaning]?.[0] ?? -1);
  }

  /** The indexes of the columns that have one of these meanings. */
  columnsFor(...meanings: readonly Meaning[]): number[] {
    return meanings.flatMap((meaning) => this.columns[meaning] ?? []);
  }

  /** Whether a column or a constant has this meaning. */
  has(meaning: Meaning): boolean {
    return Boolean(this.columns[meaning] ?? this.constants[meaning]);
  }

  isFilled(index: number): boolean {
    return this.lines.some((line) => !line.isTotal && line.text(index) !== '');
  }

  /** The filled cells of these columns, without those of totals. */
  cells(...columns: readonly At<Meaning>[]): Cell[] {
    return this.lines.flatMap((line) => (line.isTotal ? [] : columns.map((at) => line.cell(at)))).filter(isFilled);
  }

  /** Whether more than half of a column's first 1,000 filled cells pass the test. */
  hasMostly(at: At<Meaning>, test: (text: string) => unknown): boolean {
    const texts = this.cells(at).slice(0, 1_000).map(textIn);
    return texts.filter(test).length * 2 > texts.length;
  }

  /** Whether `read` gives the same for all filled cells that have this meaning, in each row. */
  agreesOn(meaning: Meaning, read: (text: string) => unknown): boolean {
    return this.lines.every((line) => {
      const texts = (this.columns[meaning] ?? []).flatMap((index) => line.text(index) || []);
      return line.isTotal || new Set(texts.map((text) => read(text))).size <= 1;
    });
  }

  /** Gives a column a meaning in place of the one that it has. Without a meaning, the column is no longer read. */
  assign(index: number, meaning?: Meaning): void {
    const columns = mapValues(this.columns, (indexes) => without(indexes ?? [], index));
    if (meaning) columns[meaning] = [...(columns[meaning] ?? []), index];
    this.columns = pickBy(columns, ({ length }) => length > 0) as Columns<Meaning>;
  }

  /**
   * Sets the table's columns to the proposed ones, except where the person chose otherwise.
   * @param several the meanings for which proposed columns stay beside the chosen ones
   */
  use(proposed: Columns<Meaning>, several: readonly Meaning[] = []): void {
    const chosen: Record<string, number[]> = {};
    for (const [index, meaning] of this.chosen) {
      if (meaning === 'none') continue;
      chosen[meaning] ??= [];
      chosen[meaning].push(index);
    }
    const indexesByMeaning = mapValues({ ...proposed, ...chosen }, (_, meaning: Meaning) => {
      const proposedIndexes = proposed[meaning] ?? [];
      const chosenIndexes = chosen[meaning] ?? [];
      // Chosen columns keep the order in which they were proposed, so a text is joined as it was before.
      const orderedChoice = union(intersection(proposedIndexes, chosenIndexes), chosenIndexes);
      if (chosenIndexes.length > 0 && !several.includes(meaning)) return orderedChoice;
      return [...orderedChoice, ...proposedIndexes.filter((index) => !this.chosen.has(index))];
    });
    this.columns = pickBy(indexesByMeaning, ({ length }) => length > 0) as Columns<Meaning>;
  }
}
