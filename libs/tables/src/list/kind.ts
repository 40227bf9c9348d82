// All lists are read by the same steps. A kind of list, such as price lists or bank statements, declares here what its
// columns can mean and how a row becomes a value.
import type { Rows } from '../cell';
import type { Columns } from '../headings';
import type { Reading } from './reading';
import type { Report } from './report';
import type { ListLine, ListTable } from './table';

/**
 * `Meaning`: the keys of its headings. `Value`: what a row is read as. `Known`: plain data that the caller supplies, such
 * as the currency. `Summary`: what follows from all rows, such as a closing balance.
 */
export interface ListKind<Meaning extends string, Value, Known, Summary = undefined> {
  /** The name of its file in libs/languages/headings, and of its export in `file`. */
  readonly name: string;
  /** The built file that exports it. The worker loads it. */
  readonly file: string;
  /** What a person can say that a column contains. */
  readonly meanings: readonly Meaning[];
  /** The meanings that several columns can have. Otherwise a chosen column replaces the one that the headings propose. */
  readonly several?: readonly Meaning[];
  /** The meanings that one value can stand for in all rows. It is the answer to `ALL:<meaning>`, and a column comes first. */
  readonly constants?: readonly Meaning[];
  /**
   * The meanings for which a column is taken although its heading only proposes it, since they change no figure. Other
   * such columns are taken only for a group of `needs` that has no whole heading, or by `decide` from `table.proposed`.
   */
  readonly takesProposed?: readonly Meaning[];
  /** A table needs a column or a constant for one meaning of each group. */
  readonly needs: readonly (readonly Meaning[])[];
  /**
   * A cell that is merged over several rows counts for each, except with these meanings, such as an amount that was paid.
   * A row that has none of them continues the row above.
   */
  readonly countsOnce?: readonly Meaning[];
  /** Whether the tables of all sheets are read. Otherwise the other sheets are only named. */
  readonly readsAllSheets?: boolean;
  /** Reads a text that is no table. Undefined if it is none of the kind's own formats. */
  ownFormat?(text: string, known: Known, report: Report): Pick<Reading<Value, Summary>, 'rows' | 'summary'> | undefined;
  /** Changes the rows of a sheet before tables are looked for. Cells keep their places. */
  reshape?(rows: Rows): Rows;
  /** Corrects by the cells what the headings propose in `table.columns`. Columns that a person chose keep their meaning. */
  decide?(table: ListTable<Meaning>, known: Known): Columns<Meaning>;
  /** Looks at a whole table, and gives the function that reads its lines in order. That gives undefined for a line that is no row. */
  rowReader(table: ListTable<Meaning>, known: Known): (line: ListLine<Meaning, Value>) => Value | undefined;
  /** Lines with the same shape are read in the same way. Without it, the pattern of the used cells is the shape. */
  shapeOf?(line: TakenLine<Meaning, Value>): string;
  /** Looks at the taken lines of all tables. It may doubt or refuse a line, or change its value. */
  check?(lines: readonly TakenLine<Meaning, Value>[], known: Known, report: Report): Summary;
}

export type TakenLine<Meaning extends string, Value> = ListLine<Meaning, Value> & { value: Value };
