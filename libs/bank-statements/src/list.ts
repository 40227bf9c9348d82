// What is read from a bank's list.
import type { DayOrder, ListChoices } from '@jointly/tables';

export type Direction = 'IN' | 'OUT';

/** The currency of an association's books. Amounts without a currency are in this one. */
export interface Books {
  readonly currency: string;
  readonly decimals: number;
}

/** One booking of a bank's list. */
export interface BankRow {
  /** Such as "2027-01-18". */
  readonly day: string;
  /** Decimal text, without a sign. */
  readonly amount: string;
  /** The currency, if the list names it: "EUR". */
  readonly currency?: string;
  readonly direction: Direction;
  /** The bank's text about the other party and the purpose. */
  readonly text: string;
  /** The bank's own number of the booking. Two rows with the same number are the same booking. */
  readonly reference?: string;
}

/** A booking with its place in the list. */
export interface PlacedRow extends BankRow {
  /**
   * The row of a table, the line of an MT940 text, or else the number of the message or booking. The first one is 1.
   * Payments that were booked together have the same one.
   */
  readonly row: number;
}

/** A row with text that can't be read as a booking. */
export interface Unread extends Pick<PlacedRow, 'row'> {
  readonly text: string;
  readonly reason: UnreadReason;
}

/** `NOT_COMPLETED`: the bank reports that the payment was not carried out. */
type UnreadReason = 'NO_DAY' | 'NO_AMOUNT' | 'NOT_COMPLETED' | 'UNKNOWN_STATUS';

/** What the account held at the end of a list. */
export interface ClosingBalance {
  readonly day: string;
  /** Decimal text, with a minus if the account is overdrawn. */
  readonly amount: string;
}

export interface BankList {
  /** Absent if the list has no balance, or none that is clear. */
  readonly closing?: ClosingBalance;
  readonly rows: readonly BankRow[];
  readonly unread: readonly Unread[];
  /** Set if it was read from text messages, which are mostly about mobile money. */
  readonly isOfMessages?: true;
}

/** A list whose days and amounts are not checked yet. */
export interface UncheckedList extends BankList {
  readonly rows: readonly PlacedRow[];
  readonly closing?: ClosingBalance & { readonly currency?: string };
}

/** What a person has answered to questions about the list. */
export interface Answers extends ListChoices {
  readonly dayOrder?: DayOrder | undefined;
  readonly decimalMark?: '.' | ',' | undefined;
}

/** `COLUMNS`: it is not clear what a column contains. The person has to choose. */
export type Question = 'DAY_ORDER' | 'DECIMAL_MARK' | 'COLUMNS';

/** The list can be read in two ways. Nothing is read from it until somebody says which is right. */
export class AmbiguousList extends Error {
  constructor(
    readonly question: Question,
    /** The ambiguous text, as it is in the list. */
    readonly example: string,
  ) {
    super(`${question}: ${example}`);
  }
}
