// What a kind of list declares, and what is read from a list of that kind.
import type { Cell } from '../cell';
import type { ListChoices, ListColumn } from '../choices';
import type { Columns } from '../headings';
import type { Hidden } from '../workbook';
import type { ListLine } from './line';
import type { Report } from './report';
import type { ListTable } from './table';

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
  /** A table needs a column for one meaning of each group. */
  readonly needs: readonly (readonly Meaning[])[];
  /** Whether the tables of all sheets are read. Otherwise the other sheets are only named. */
  readonly readsAllSheets?: boolean;
  /** Reads a text that is no table. Undefined if it is none of the kind's own formats. */
  ownFormat?(text: string, known: Known, report: Report): Pick<Reading<Value, Summary>, 'rows' | 'summary'> | undefined;
  /** Changes the rows of a sheet before tables are looked for. Cells keep their places. */
  reshape?(rows: readonly (readonly Cell[])[]): readonly (readonly Cell[])[];
  /** Corrects by the cells what the headings propose in `table.columns`. Columns that a person chose keep their meaning. */
  decide?(table: ListTable<Meaning>, known: Known): Columns<Meaning>;
  /** Looks at a whole table, and gives the function that reads its lines in order. That gives undefined for a line that is no row. */
  rowReader(table: ListTable<Meaning>, known: Known): (line: ListLine<Meaning, Value>) => Value | undefined;
  /** Looks at the taken lines of all tables. It may doubt or refuse a line, or change its value. */
  check?(lines: readonly TakenLine<Meaning, Value>[], known: Known, report: Report): Summary;
}

export type TakenLine<Meaning extends string, Value> = ListLine<Meaning, Value> & { value: Value };

/** Something that the person is told. The pages have a sentence for each code, with `values` in it. */
export interface Remark {
  readonly code: string;
  /** For a cell: `column` has its letters, `heading` its heading, and `text` its content. */
  readonly values: Readonly<Record<string, string | number>>;
}

/** The list can be read in several ways. Without options, the answer is typed. */
export interface Question extends Remark {
  readonly options: readonly string[];
  readonly answer: string | undefined;
}

export interface ListRow<Value> {
  /** Its number in a spreadsheet: "6", or "Seed!6" in another sheet than that of the first table. */
  readonly place: string;
  /** `WRONG`: it can't be read. `SKIPPED`: it is no entry, as a total is none. `LEFT_OUT`: the person said so. */
  readonly status: 'TAKEN' | 'WRONG' | 'SKIPPED' | 'LEFT_OUT';
  /** Only a taken row has one. */
  readonly value?: Value | undefined;
  /** Why it is not taken, or else what is doubtful. */
  readonly remarks: readonly Remark[];
  readonly cells: readonly Cell[];
  /** The headings of its table. Absent if the list is no table, and its rows can't be corrected. */
  readonly headings?: readonly Cell[];
  /** The indexes of the columns that are read. */
  readonly used?: readonly number[];
  /** Its cells in the file, if the person corrected one. */
  readonly original?: readonly Cell[] | undefined;
}

/** What was chosen for an earlier list. */
export interface Remembered extends Pick<ListChoices, 'columns' | 'answers'> {
  /** Identifies the headings of that list. */
  readonly layout: string;
}

export interface Reading<Value, Summary = undefined> {
  /** In the order of the list. */
  readonly rows: readonly ListRow<Value>[];
  readonly summary: Summary | undefined;
  /** The columns of the first table. */
  readonly columns: readonly ListColumn[];
  /** What a workbook hides. `notes` names it too. */
  readonly hidden?: Hidden;
  /** Why no row can be read. */
  readonly faults: readonly Remark[];
  readonly notes: readonly Remark[];
  /** Also those that are answered. */
  readonly questions: readonly Question[];
  /** Absent if the list has no headings. */
  readonly layout?: string | undefined;
  /** The choices for an earlier list with these headings, if they were used. */
  readonly remembered?: Remembered | undefined;
}
