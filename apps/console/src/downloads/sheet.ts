// What a download consists of.
import type { SheetRow } from '@jointly/tables';

export type { SheetCell, SheetRow } from '@jointly/tables';

/** Rows that are loaded when they are needed, some at a time. */
export type Batches<Row> = AsyncIterable<readonly Row[]>;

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
