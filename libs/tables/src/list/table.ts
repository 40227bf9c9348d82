// A table of an imported list and its lines, while they are read. A column has a "meaning", such as "price". The reader
// of a line gets its cells by their meanings, and can ask a question, add a warning, skip the line or refuse it.
import { intersection, mapValues, partition, pickBy, union, without } from 'es-toolkit';
import { isFilled, textIn, type Cell } from '../cell';
import { columnIndex, columnName, type ColumnChoice } from '../choices';
import type { Columns } from '../headings';
import type { FoundTable } from './find-tables';
import type { Check, ListRow, Remark } from './reading';
import type { Report } from './report';
import { isNothing, looksLikeTotal } from './totals';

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
  /**
   * The indexes of the columns that the person answered to ignore. They keep their meanings while the rows are read,
   * since an ignored guest's share still counts in a row's sum.
   */
  readonly ignoredColumns: number[] = [];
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

/** A line's reader throws this to stop reading the line. `refuse` and `skip` set the line's status and return it. */
export const endOfLine = new Error('The line is not taken.');

/** Points to a cell of a line, by a meaning or by the index of a column. Undefined points to no cell. */
export type At<Meaning> = Meaning | number | undefined;

/** One line of a table while it is read. */
export class ListLine<Meaning extends string, Value = unknown> {
  status: ListRow<Value>['status'] = 'TAKEN';
  value: Value | undefined;
  amount: ListRow<Value>['amount'];
  remarks: Remark[] = [];
  /** How the person wants this row or its group to be read: one of `ListKind.groups.options`. It outweighs the cells. */
  choice: string | undefined;
  /** Whether that choice was made for this very row, and not for its group. */
  hasOwnChoice = false;
  /** The codes of the questions on whose answers the reading of this line depends. */
  readonly asked = new Set<string>();
  /**
   * Whether the line looks like a total. It may still be an entry, such as "Total Energy". The kind of list decides.
   */
  readonly isTotal: boolean;
  private readonly filledMeanings = new Set<At<Meaning>>();

  constructor(
    readonly table: ListTable<Meaning>,
    readonly row: number,
    public cells: readonly Cell[],
  ) {
    this.isTotal = looksLikeTotal(cells);
  }

  /** The row's number as the person sees it: "6", or "Seed!6" outside the main sheet. */
  get place(): string {
    return this.table.prefix + this.row;
  }

  /** Returns a cell. For a meaning, that is its first filled cell, or the value for all rows if it has no column. */
  cell(at: At<Meaning>): Cell {
    const index = this.indexOf(at);
    if (index !== undefined && !this.filledMeanings.has(at)) return this.cells[index] ?? '';
    return typeof at === 'string' ? (this.constantFor(at) ?? '') : '';
  }

  /**
   * Lets the value that the person typed for all rows stand in for an empty cell. A reader calls this once it knows that
   * the line is an entry, since the empty cells of a note or a total have to stay empty.
   */
  fillEmpty(meaning: Meaning): void {
    if (this.text(meaning) === '') this.filledMeanings.add(meaning);
  }

  text(at: At<Meaning>): string {
    return textIn(this.cell(at));
  }

  /** Adds a warning about a cell. The row is still imported, and is shown before the rows without warnings. */
  doubt(code: string, at?: At<Meaning>, values: Remark['values'] = {}): void {
    this.remarks.push({ code, values: { ...this.describe(at), ...values } });
  }

  /** Marks the row as wrong, so that the person has to correct it or leave it out. A row's reader throws the result. */
  refuse(code: string, at?: At<Meaning>, values?: Remark['values']): Error {
    this.skip(code, at, values);
    this.status = 'WRONG';
    return endOfLine;
  }

  /** Marks the row as waiting: it can't be read until a question about the whole list is answered. */
  wait(question?: Remark): void {
    this.drop('WAITING');
    const wholeRow = undefined;
    if (question) this.doubt(question.code, wholeRow, question.values);
  }

  /** Marks the row as no entry, and lists it with this reason. A row's reader throws the result. */
  skip(code: string, at?: At<Meaning>, values?: Remark['values']): Error {
    this.drop('SKIPPED');
    this.doubt(code, at, values);
    return endOfLine;
  }

  /**
   * Asks a question about the whole list, with this row's cell as the example, and returns the answer. Without an
   * answer or a proposed one, it throws `Unanswered`, and the row waits.
   */
  ask<Option extends string>(
    code: string,
    options: readonly Option[],
    at?: At<Meaning>,
    proposed?: Option,
    values: Remark['values'] = {},
  ): Option {
    this.asked.add(code);
    return this.table.report.require(code, options, { row: this.place, ...this.describe(at), ...values }, proposed);
  }

  /**
   * Compares a cell with what follows from other cells. If they differ, the person says whether such rows are to be
   * corrected or taken as they were read. A program has to answer too.
   * @param sum what the other cells give
   */
  verify(code: Check['code'], fits: boolean, at: At<Meaning>, sum: string): void {
    if (this.table.report.count(code, fits)) return;
    const values = { subject: code, sum };
    if (this.ask(`MISMATCH:${code}`, ['CORRECT', 'IGNORE'], at, undefined, values) === 'CORRECT')
      throw this.refuse('MISMATCH', at, values);
    this.doubt('MISMATCH', at, values);
  }

  /** Verifies a figure that may differ for a good reason. A person is asked, but a program only gets a remark. */
  verifyOrDoubt(code: Check['code'], fits: boolean, at: At<Meaning>, sum: string, remark = 'MISMATCH'): void {
    const { report } = this.table;
    if (report.mayAsk(`MISMATCH:${code}`)) this.verify(code, fits, at, sum);
    else if (!report.count(code, fits)) this.doubt(remark, at, { sum });
  }

  private drop(status: 'WAITING' | 'SKIPPED'): void {
    this.status = status;
    this.value = undefined;
    this.remarks = [];
  }

  /**
   * Returns the value that the person gave for all rows. An answer to `ROW:<meaning>:<place>` replaces it in one row.
   */
  private constantFor(meaning: Meaning): string | undefined {
    const { constants, report } = this.table;
    const valueForAllRows = constants[meaning];
    if (!valueForAllRows) return valueForAllRows;
    const valueForThisRow = report.answerTo(`ROW:${meaning}:${this.place}`)?.trim();
    return valueForThisRow || valueForAllRows;
  }

  private indexOf(at: At<Meaning>): number | undefined {
    if (typeof at !== 'string') return at;
    const indexes = this.table.columns[at];
    return indexes?.find((index) => textIn(this.cells[index]) !== '') ?? indexes?.[0];
  }

  private describe(at: At<Meaning>): Remark['values'] {
    const index = this.indexOf(at);
    if (index === undefined) return { column: '', heading: '', text: this.text(at) };
    return { column: columnName(index), heading: this.table.headingOf(index), text: this.text(index).slice(0, 60) };
  }
}
