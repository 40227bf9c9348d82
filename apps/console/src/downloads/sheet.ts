// What a download consists of.

/** Rows that are loaded when they are needed, some at a time. */
export type Batches<Row> = AsyncIterable<readonly Row[]>;

/**
 * A cell of a spreadsheet. `day` is local time, such as "2026-12-31" or "2026-12-31T14:05". `amount` is decimal text,
 * which is shown with all its decimals.
 */
export type SheetCell = string | number | { readonly day: string } | { readonly amount: string } | null | undefined;

export type SheetRow = readonly SheetCell[];

/** A list for a spreadsheet. */
export interface Sheet {
  readonly name: string;
  readonly head: readonly string[];
  readonly rows: readonly SheetRow[];
  /** Its CSV file is the same in every country: it has commas, and no byte-order mark. */
  readonly isForPrograms?: boolean;
  /** The rows that follow in a long list. They are loaded while the file is sent. */
  readonly later?: Batches<SheetRow> | undefined;
}
