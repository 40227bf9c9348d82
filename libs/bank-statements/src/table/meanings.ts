import type { ListLine, ListTable } from '@jointly/tables';

/** What a person can say that a column contains. `side` is the direction in words, and `net` the amount after fees. */
export const bankMeanings = [
  'day',
  'text',
  'amount',
  'in',
  'out',
  'side',
  'fee',
  'net',
  'balance',
  'currency',
  'status',
  'reference',
] as const;

export type Meaning =
  | (typeof bankMeanings)[number]
  /** A heading that says that it is the day of booking. It counts before one that only says "date". */
  | 'bookingDay'
  /** The day of value, or the day on which the payment was begun. */
  | 'valueDay'
  /** A column that is known but not needed. */
  | 'other'
  /** Amounts that are not used, although nothing says that they are not needed. */
  | 'unexplained';

export type BankTable = ListTable<Meaning>;
export type BankLine = ListLine<Meaning>;
