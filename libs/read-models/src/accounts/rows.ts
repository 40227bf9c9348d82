// The rows from which balances and open amounts are added up.
import type { Instant } from '@jointly/kernel';
import type { AccountItemKind } from './documents';

/** An amount in a book, with its dates. */
interface DatedRow {
  /** Null for the association's own book. */
  readonly book: string | null;
  /** When it was recorded. */
  readonly at: Instant;
  /** The accounting date. */
  readonly datedAt: Instant;
  /** The original date, if that lay in a closed year. `datedAt` is then the first open day. */
  readonly belongsAt: Instant | null;
  readonly minor: number;
}

/** One side of a double entry. A positive amount is a debit: a charge raises what a member owes. */
export interface EntryRow extends DatedRow {
  readonly account: string;
  /** The day of the accounting date in the association's time zone. */
  readonly day: string;
  readonly kind: AccountItemKind;
  readonly itemId: string;
  /** For a reversal: the item that it takes back or restores. */
  readonly originalId: string | null;
  readonly actionId: string | null;
  readonly currency: string;
  /** Equals `minor` if a joint action puts the amount into the reserve. Otherwise it is 0. */
  readonly fee: number;
  /** 1 if it moves an item to a corrected day. */
  readonly correctsDay: 0 | 1;
}

/** A posting's line on its party's account, if it changes what is written off. Its `minor` can be zero. */
export interface RecoveryRow extends Omit<EntryRow, 'originalId' | 'fee'> {
  /** The part of the posting that is not in `minor`. It is below zero if a payment is reversed. */
  readonly recovered: number;
}

/** The sum and the number of an account's entries in a month of their accounting days, such as "2026-12". */
export interface MonthTotal extends Pick<EntryRow, 'book' | 'account' | 'currency' | 'minor' | 'fee'> {
  readonly month: string;
  readonly count: number;
}

/** A change of an item's open amount. It is zero if only the due date may have changed. */
export interface OpenChangeRow extends DatedRow {
  readonly item: string;
  readonly dueAt: Instant | null;
}
