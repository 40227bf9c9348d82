// One line of an imported table, while it is read. Its reader gets its cells by their meanings, such as "price", and
// can ask a question, add a warning, skip the line or refuse it.
import { textIn, type Cell } from '../cell';
import { columnName } from '../choices';
import type { Check, ListRow, Remark } from './reading';
import type { ListTable } from './table';
import { looksLikeTotal } from './totals';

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
