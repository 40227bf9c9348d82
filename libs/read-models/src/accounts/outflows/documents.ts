// The types of outflows, which an auditor reviews. An outflow is money that left a book, or a claim or a value that the
// book gave up, as in a write-off.
import type { Static } from '@sinclair/typebox';
import { enumSchema, type Instant, type Money, type SealedAt } from '@jointly/kernel';

export const reviewGroupSchema = enumSchema('ReviewGroup', 'How money left, or how a claim was given up.', {
  BILL_PAYMENT: 'A payment of approved bills from suppliers, or of approved costs.',
  EXPENSE: 'An expense of a book, income that it paid back, or a cost of an asset, a sale or a campaign.',
  ADVANCE: 'An advance or a loan.',
  PAY_OUT: 'A refund, a payment of a member’s credit, or any other payment that was not made for a bill.',
  TRANSFER_OUT: 'A transfer of money to capital, to a loan or to the tax account. It names no receiver.',
  SHORTFALL: 'Money that was missing, or was transferred to the reserve or to the losses.',
  CASH_COUNT: 'Cash that the books had and that the count at a closing did not find.',
  MOVED: 'A transfer within a book, such as from the bank to the cash box.',
  RECEIPT_REVERSED: 'Money that was entered as received, and was then reversed or corrected.',
  WRITE_OFF: 'An amount that was written off.',
  SMALL_DIFFERENCE: 'A small rest of a bill that was let go.',
  EXCHANGE_LOSS: 'What a bill in another currency cost more because the rate had changed.',
  BILL_REDUCED: 'A bill or a claim that was lowered by a credit note, a voiding, a correction or a dispute.',
  CREDIT: 'A credit for a member, such as its proceeds, its share of a surplus, or capital that it gets back.',
  SET_OFF: 'A claim that was settled without money: by a bill of the same party, or by tax that it withheld.',
  BORNE: 'What the book bears of a joint action, as a loss or from its reserve.',
  WRITE_DOWN: 'An asset’s loss of value, also at its disposal.',
  OPENING: 'A debt in an opening list, or an opening balance that was taken back.',
  DISMISSED_NOTICE: 'A member’s notice of payment that an officer dismissed.',
  FREE_LINES: 'The lines of a supplier’s invoice that are neither goods, freight, duty nor insurance.',
  OWN_PRICE: 'Goods of an order round at a price that is not on the approved list.',
  MORE_TAKEN: 'What members of an order round were billed beyond the quantity that arrived.',
  REVERSAL: 'Any other reversal or correction, or the voiding of a cost or an invoice.',
  PURCHASE: 'An award, the order of a round, or a price list, if it has a mark.',
  OTHER: 'Any other posting by which something left, and any other entry with a mark or a routine.',
});
export type ReviewGroup = Static<typeof reviewGroupSchema>;

/** How an outflow is classified: its group in the review, and its amounts in minor units. */
export interface Leaving {
  readonly group: ReviewGroup;
  /** What counts as money out in the cash book. */
  readonly moneyOut: number;
  /** What was given up without money. Below zero if a joint action gives back what the book had borne. */
  readonly givenUp: number;
}

/** A posting that is an outflow. A dismissed notice of payment, and cash missing at a count, have this form too. */
export interface Outflow extends Leaving {
  /** The id of the posting's item on the account. */
  readonly id: string;
  /** The number of the first event about it. */
  readonly since: number;
  /** Null for the association's own book. */
  readonly book: string | null;
  /** The posting's amount, without a sign. */
  readonly amount: Money;
  /** When it was recorded. */
  readonly at: Instant;
  readonly datedAt: Instant;
  readonly purpose: SealedAt | string | null;
  readonly paper?: { readonly uri: SealedAt; readonly sha256: string } | undefined;
  /** Set if a party received the money. */
  readonly isPayment?: boolean;
  /** Set for a transfer of money to the book's capital. */
  readonly isToCapital?: boolean;
  /** The later postings that reversed some of the outflow. `minor` is below zero if a posting undid a reversal. */
  readonly reversals: readonly { readonly sequence: number; readonly datedAt: Instant; readonly minor: number }[];
}

/** An outflow in the review of a period. Its figures are those that count in this period. */
export interface CountedOutflow extends Outflow {
  readonly isReversed: boolean;
  /** The part of a payment that had settled nothing at the end of the period, or was written off. Null if none. */
  readonly uncovered: Money | null;
}
