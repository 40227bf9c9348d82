/**
 * The content of a cell; '' if it is empty. Numbers and days of a workbook are exact: a number is a number, and a day
 * is "2027-01-18", followed by its time if there is one. Everything else is text as it was written.
 */
export type Cell = string | number;

/** A text without blanks around it, and without the invisible marks of direction that come with copied text. */
export const visibleText = (text: string): string =>
  text.replace(/[\u061c\u200b\u200e\u200f\u202a-\u202e\u2066-\u2069\ufeff]/g, '').trim();
