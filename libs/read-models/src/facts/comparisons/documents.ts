// The words and inputs of the review's comparisons.
import type { Static } from '@sinclair/typebox';
import { enumSchema, type Instant } from '@jointly/kernel';
import type { Supply } from './notes/note';

export const billingMarkSchema = enumSchema('BillingMark', 'Why a missing bill deserves a look.', {
  NOT_BILLED: 'There is no bill, or it was taken back and not raised again.',
  BILLED_IN_PART: 'Some goods are on no bill, or the bill is well below their worth.',
  WITHDRAWN: 'A use or a part in a record was withdrawn, and no correction took its place.',
});
export type BillingMark = Static<typeof billingMarkSchema>;

/** A supply with what became of its bill on the member's account. `billed` is the amount after disputes. */
export interface BilledSupply extends Supply {
  readonly actionId: string;
  readonly book: string;
  /** The title of a run of dues. */
  readonly title?: string;
  /** For dues: whether the firm got another class in the year before the run. */
  readonly isReclassified?: boolean;
  readonly enteredAt: Instant;
  /** The part of its lines' amounts that is left after disputes and write-offs. It is 1 without either. */
  readonly paidShare: number;
}

/** What a member still owed of an overdue bill at the end of a period. */
export interface OverdueBill {
  readonly book: string;
  readonly enterprise: string;
  readonly actionId: string;
  readonly dueAt: Instant;
  readonly minor: number;
}

/** A time in which an enterprise was a member of the association, or of the consortium that has this book. */
export interface BookMembership {
  readonly book: string;
  readonly enterprise: string;
  readonly start: Instant;
  readonly end: Instant | null;
}
