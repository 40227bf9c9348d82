import type { Step } from './balance';
import type { NoPayment, Written } from './line';
import type { BankLine } from './meanings';

/** A line of a table, with what is found out about it from the other lines. */
export interface Entry extends Step {
  readonly line: BankLine;
  readonly currency: string;
  /** The payment as the line states it, or the `remark` that says why the line is no payment. */
  readonly written: Written | NoPayment;
  /** The codes of what the person should check. */
  doubts: ('DIRECTION' | 'FEE' | 'FEE_TWICE' | 'BALANCE' | 'MAY_BE_TOTAL')[];
  text: string;
  /** The provider's fee, which is below zero if it was given back. */
  fee: number;
}

export interface Payment extends Entry {
  readonly written: Written;
}

export const isPayment = (entry: Entry): entry is Payment => !('remark' in entry.written);
