// The input and the result of reading a list of any kind, such as a price list or a bank statement. "The person" is
// whoever imports the list. The person can answer questions and correct cells, and the list is then read again.
import type { Cell } from '../cell';
import type { ListChoices, ListColumn } from '../choices';
import type { EncodingName } from '../decoded';
import type { Hidden } from '../workbook';

export interface ListToRead<Known> {
  /** A file, or pasted text. */
  readonly content: Uint8Array | string;
  /** What the caller knows beforehand, such as the currency. */
  readonly known: Known;
  readonly choices?: ListChoices;
  /** The choices for earlier lists. Those for the same headings apply where `choices` says nothing. */
  readonly remembered?: readonly Remembered[];
}

/** Something that the person is told. The pages have a sentence for each code, with `values` in it. */
export interface Remark {
  readonly code: string;
  /** For a cell: `column` has its letters, `heading` its heading, and `text` its content. */
  readonly values: Readonly<Record<string, string | number>>;
}

/** A question to the person, because the list can be read in several ways. Without options, the answer is typed. */
export interface Question extends Remark {
  /** If an option stands for a name, `values` has that name as `label.<option>`. */
  readonly options: readonly string[];
  readonly answer: string | undefined;
}

/** A comparison of the reading with something that the list says twice, such as a total. */
export interface Check {
  readonly code: 'TOTAL_ROW' | 'TOTAL_COLUMN' | 'PRICE' | 'SHARES' | 'BALANCE' | 'METER' | 'ZERO_SUM';
  /** How often the figures agreed. */
  passed: number;
  failed: number;
}

export interface ListRow<Value> {
  /** Its number in a spreadsheet: "6", or "Seed!6" in another sheet than that of the first table. */
  readonly place: string;
  /**
   * `WRONG`: it can't be read. `WAITING`: a question is open. `SKIPPED`: it is no entry, as a total is none.
   * `LEFT_OUT`: the person said so.
   */
  readonly status: 'TAKEN' | 'WRONG' | 'WAITING' | 'SKIPPED' | 'LEFT_OUT';
  /** Only a taken row has one. */
  readonly value?: Value | undefined;
  /**
   * Its money, which is only shown and never booked. It is negative for money that goes out, 0 for a row that is no
   * entry, and undefined if it is unknown or in another currency.
   */
  readonly amount?: number | undefined;
  /** A key that is equal for taken rows that are written and read alike. A person checks one row of each shape. */
  readonly shape?: string | undefined;
  /** Why it is not taken, or else what is doubtful. */
  readonly remarks: readonly Remark[];
  /** The codes of the questions on whose answers the row depends. */
  readonly asked?: readonly string[];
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

/** Where the first table of a list is, and where else it could be. */
export interface Source {
  /** The answers to `SHEET` and `HEADING_ROW`, for this list or an earlier one. */
  readonly chosen: { readonly sheet: string | undefined; readonly row: string | undefined };
  readonly sheet: string;
  /** 0 if the table has no headings. */
  readonly headingRow: number;
  /** `key` is the answer that chooses the sheet. */
  readonly sheets: readonly { readonly key: string; readonly name: string }[];
  /** The first filled rows of the sheet. */
  readonly rows: readonly { readonly row: number; readonly text: string }[];
}

/** How the letters of a text file are read, and how else they could be. */
export interface Encoding {
  /** The answer to `ENCODING`, for this list or an earlier one. */
  readonly chosen: EncodingName | undefined;
  readonly guessed: EncodingName;
  /** Each has the same words of the file as its sample. */
  readonly options: readonly { readonly name: EncodingName; readonly sample: string }[];
}

export interface Reading<Value, Summary = undefined> {
  /** In the order of the list. */
  readonly rows: readonly ListRow<Value>[];
  readonly summary: Summary | undefined;
  /** The first rows of a table that could not be read at all, so that a person can see them. */
  readonly unreadRows?: readonly ListRow<never>[];
  /** How many filled rows all tables have below their headings, read or not. Absent if the list is no table. */
  readonly lineCount?: number;
  /** The columns of the first table. */
  readonly columns: readonly ListColumn[];
  /** The letters of the columns with few different texts, by which a person can group the rows. */
  readonly groupColumns?: readonly string[];
  /** Absent if the list is no table. */
  readonly source?: Source;
  /** Absent unless the list is a text file that is not valid Unicode. */
  readonly encoding?: Encoding;
  /** What a workbook hides. `notes` names it too. */
  readonly hidden?: Hidden;
  /** Why no row can be read. */
  readonly faults: readonly Remark[];
  readonly notes: readonly Remark[];
  /** All questions, including those that are answered. */
  readonly questions: readonly Question[];
  /** Empty if the list says nothing twice. */
  readonly checks: readonly Check[];
  /** A hash that identifies the list's headings. Absent if the list has no headings. */
  readonly layout?: string | undefined;
  /** The choices for an earlier list with these headings, if they were used. */
  readonly remembered?: Remembered | undefined;
}
