// What is read from a bank's list.
import type { Remark } from '@jointly/tables';

export type Direction = 'IN' | 'OUT';

/** The currency of an association's books. Amounts without a currency are in this one. */
export interface Books {
  readonly currency: string;
  readonly decimals: number;
  /**
   * Set if a program imports the list. A person is always asked how a list shows its fees. A program is asked only if
   * the list leaves that unclear.
   */
  readonly isUnattended?: boolean;
  /** Whether a person sees the questions. An answer is then proposed only if the list shows it. */
  readonly isPreview?: boolean;
}

/** One booking of a bank's list. */
export interface BankRow {
  /** Such as "2027-01-18". */
  readonly day: string;
  /** Decimal text, without a sign. */
  readonly amount: string;
  /** The currency, if it is not that of the books: "EUR". */
  readonly currency?: string | undefined;
  readonly direction: Direction;
  /** The bank's text about the other party and the purpose. */
  readonly text: string;
  /** The parts of the text that name the account's own holder, if the list names both payer and payee. */
  readonly ownNames?: readonly string[];
  /** The bank's own number of the booking. Two rows with the same number are the same booking. */
  readonly reference?: string | undefined;
  /** What may be payment references in the booking's other fields. One counts only if a member or a bill has it. */
  readonly otherReferences?: readonly string[];
  /** Set for the provider's fee for a payment. */
  readonly isFee?: true;
}

/** A payment with its gross amount. */
export interface Booking extends BankRow {
  /** The provider's fee, and the list's word for that fee. An amount with a minus is a fee that was given back. */
  readonly fee?: { readonly amount: string; readonly name: string };
  /** The closing balance of its table. */
  readonly closing?: ClosingBalance | undefined;
}

/** What the account held at the end of a list. */
export interface ClosingBalance {
  readonly day: string;
  /** Decimal text, with a minus if the account is overdrawn. */
  readonly amount: string;
  readonly account?: string;
  readonly currency?: string;
}

export interface BankSummary {
  /** Absent if the list has no balance, or none that is clear. */
  readonly closing?: ClosingBalance | undefined;
  /** Set if it was read from text messages, which are mostly about mobile money. */
  readonly isOfMessages?: true;
}

/** Picks the latest balance in a file. It picks none if the balances are of several accounts or currencies. */
export function pickClosingBalance(balances: readonly ClosingBalance[]): BankSummary {
  const accountKeys = new Set(balances.map(({ account, currency }) => `${account} ${currency}`));
  if (accountKeys.size !== 1) return {};
  return { closing: balances.reduce((latest, balance) => (balance.day >= latest.day ? balance : latest)) };
}

/** A booking of a list that is no table. Its day and amount are not checked yet, and are empty if it has none. */
export interface PlacedRow extends Booking {
  /** The line of an MT940 text, or else the number of the message or booking. The first one is 1. */
  readonly row: number;
  /** The bank's number of the account. A file can have several accounts. */
  readonly account?: string;
  /** Set if the bank reports that the payment was not carried out. */
  readonly isPending?: boolean;
  /** Set for a message that moved no money, or whose wording the person has yet to explain. */
  readonly obstacle?: 'NO_PAYMENT' | 'WORDING' | undefined;
  /** What the person should check. */
  readonly remarks?: readonly Remark[];
}

export interface UncheckedList extends BankSummary {
  readonly rows: readonly PlacedRow[];
  readonly statements?: readonly Statement[];
}

/** The bookings between two balances. A file can have several statements. */
export interface Statement {
  readonly opening: ClosingBalance | undefined;
  readonly closing: ClosingBalance | undefined;
  readonly rows: readonly BankRow[];
}

/** The fields of a row that could not be read as a booking. */
export const noBooking = { day: '', amount: '', direction: 'IN' } as const;
