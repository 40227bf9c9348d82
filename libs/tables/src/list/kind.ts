// All lists are read by the same steps. A kind of list, such as price lists or bank statements, declares here what its
// columns can mean and how a row becomes a value.
import type { Cell, Rows } from '../cell';
import type { ListChoices } from '../choices';
import type { Columns } from '../headings';
import type { Reading } from './reading';
import type { Report } from './report';
import type { ListLine, ListTable } from './table';

/**
 * `Meaning`: the keys of its headings. `Value`: what a row is read as. `Known`: plain data that the caller supplies, such
 * as the currency. `Summary`: what follows from all rows, such as a closing balance.
 */
export interface ListKind<Meaning extends string, Value, Known, Summary = undefined> {
  /**
   * The name of the kind's file in libs/languages/headings. It is also the name under which `file` exports the kind.
   */
  readonly name: string;
  /** The path of the built module that exports the kind. The worker thread loads the kind from there. */
  readonly file: string;
  /** What a person can say that a column contains. */
  readonly meanings: readonly Meaning[];
  /** The meanings that several columns can have. Otherwise a chosen column replaces the one that the headings propose. */
  readonly several?: readonly Meaning[];
  /**
   * The meanings for which the person can give one value for all rows, such as the rate of tax. That value is the
   * answer to the question `ALL:<meaning>`. If a column has the meaning, the value fills only its empty cells.
   */
  readonly constants?: readonly Meaning[];
  /**
   * A heading with a known word among unknown ones only "proposes" a meaning. For the meanings in this list, such a
   * column is accepted, since they change no figure. For other meanings, it is accepted only if `needs` is not met
   * otherwise, or if `decide` takes it from `table.proposed`.
   */
  readonly takesProposed?: readonly Meaning[];
  /** A table needs a column or a constant for one meaning of each group. */
  readonly needs: readonly (readonly Meaning[])[];
  /**
   * The meanings whose cells count only once if they are merged over several rows, such as an amount that was paid.
   * Other merged cells count for each of their rows. A row without a value for any of these meanings only continues the
   * row above.
   */
  readonly countsOnce?: readonly Meaning[];
  /** What the person can say about a group of rows, besides leaving it out. See groups.ts. */
  readonly groups?: {
    /** Such as IN and OUT for payments. A row's reader finds the person's answer in `line.choice`. */
    readonly options: readonly string[];
    /** Whether no column says which option holds for a row, as in a price list without units. */
    isUnclear(table: ListTable<Meaning>): boolean;
    /** Whether a line says something about the lines below it, and so belongs to no group. */
    isHeading?(line: ListLine<Meaning>): boolean;
  };
  /** Whether the next list has the same rows again, as a price list has. The choices for single rows are missed then. */
  readonly repeatsRows?: boolean;
  /** Whether the tables of all sheets are read. Otherwise the other sheets are only named. */
  readonly readsAllSheets?: boolean;
  /** Reads a text that is no table. Undefined if it is none of the kind's own formats. */
  ownFormat?(text: string, known: Known, report: Report): Pick<Reading<Value, Summary>, 'rows' | 'summary'> | undefined;
  /**
   * Changes the rows of a sheet before tables are looked for. Cells keep their places, unless the person chose
   * otherwise.
   */
  reshape?(rows: Rows, choices?: ListChoices): Rows;
  /**
   * Checks the meanings in `table.columns` against the cells, and returns the corrected columns. Columns that a person
   * chose keep their meaning.
   */
  decide?(table: ListTable<Meaning>, known: Known): Columns<Meaning>;
  /** Whether a program imports the list, so that nobody is there to choose columns or to answer. */
  isUnattended?(known: Known): boolean;
  /**
   * Picks among several columns for one meaning where nobody can choose. In each row, the first filled cell of the
   * picked columns counts. Undefined if that could misread money, so that the question stays.
   */
  pickColumns?(table: ListTable<Meaning>, meaning: Meaning, known: Known): readonly number[] | undefined;
  /**
   * Lists the meanings with which a column that is not read would change an amount or who took part. If there are any,
   * the person is asked.
   */
  couldMean?(table: ListTable<Meaning>, column: UnusedColumn, known: Known): readonly Meaning[];
  /**
   * Examines a whole table, and returns the function that reads its lines in order. That function returns undefined for
   * a line that is no entry and need not be reported, such as the heading of a section.
   */
  rowReader(table: ListTable<Meaning>, known: Known): (line: ListLine<Meaning, Value>) => Value | undefined;
  /**
   * Returns a key that is equal for lines that are written and read alike, so that a person can check one line of each
   * "shape". By default, the shape is the pattern of the cells that are read.
   */
  shapeOf?(line: TakenLine<Meaning, Value>): string;
  /** Looks at the taken lines of all tables. It may doubt or refuse a line, or change its value. */
  check?(lines: readonly TakenLine<Meaning, Value>[], known: Known, report: Report): Summary;
  /** Says what can be added up, after all lines are read. A list without sums of money leaves it out. */
  sums?(table: ListTable<Meaning>, known: Known): Sums<Meaning>;
}

export interface Sums<Meaning extends string> {
  readonly currency: string;
  readonly decimals: number;
  /** The columns that a row of totals adds up. Prices and running balances are not among them. */
  readonly columns: readonly number[];
  /** The result of `numberReader`. */
  readonly read: (cell: Cell) => number;
  /** Finds a line's money from its cells, unless the row's reader has set `line.amount`. NaN if it is unreadable. */
  amountOf(line: ListLine<Meaning>): number;
  /** Lists the other ways in which a total may count a cell, in the same order for each line. */
  mayCountAs?(line: ListLine<Meaning>, index: number): readonly number[];
}

/** What most cells of a column have. Any other words count as names. */
export type ColumnContent = 'FIGURES' | 'UNITS' | 'NAMES';

export interface UnusedColumn {
  readonly index: number;
  readonly content: ColumnContent;
}

/** A line that was read successfully, and so has a value. */
export type TakenLine<Meaning extends string, Value> = ListLine<Meaning, Value> & { value: Value };
