/** The content of a cell before it is spelled: a text, a figure such as "-1280.50", or a day such as "2026-03-09". */
export type Value = string | { readonly figure: string } | { readonly day: string };

/** A list whose right result is known. */
export interface KnownList {
  readonly columns: readonly { readonly heading: string; readonly meaning: string }[];
  readonly lines: readonly {
    readonly cells: readonly Value[];
    /** What has to be read from the line, in any form that the kind's `read` gives too. Empty for a total. */
    readonly gives: readonly string[];
  }[];
  /** Rows above the headings that belong to the list, such as "Prices include VAT". */
  readonly title?: readonly string[];
}
