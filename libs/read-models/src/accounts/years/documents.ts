// What is stored about the years of a book.
import type { AccountGroup, FinancialYear } from '@jointly/domain';
import type { Instant, Money, PersonId, SealedAt } from '@jointly/kernel';

/** A proposal to close a year. */
export interface ProposedClosing extends FinancialYear {
  readonly yearChangeId: string;
  readonly proposedById: PersonId;
  readonly cashCounted: Money;
  readonly countedAt: Instant;
  readonly note: SealedAt | null;
  readonly evidence: { readonly uri: SealedAt; readonly sha256: string } | null;
}

export interface Closing extends ProposedClosing {
  /** The number of the annual statement. It counts from 1 for each year, since a year can be closed again. */
  readonly number: number;
  /** The number of the closing event. The year contains only postings before it. */
  readonly sequence: number;
  /** The number of the event that closed the year before. Null for the first closed year. */
  readonly previousSequence: number | null;
  /** Whether the statement shows a party's debts apart from its credit. Earlier releases showed only the difference. */
  readonly isGross: boolean;
  /** Whether the statement shows savings as the query `results` does. Earlier releases added up every baseline. */
  readonly showsResults: boolean;
  /** The version of the formula for these savings. */
  readonly resultsVersion: number;
  readonly closedAt: Instant;
  readonly approvedById: PersonId;
  readonly reopenedAt: Instant | null;
}

export interface BookYears {
  /** Null for the association's own book. */
  readonly book: string | null;
  /** All closings that ever took effect, including reopened ones, the earliest first. */
  readonly closings: readonly Closing[];
  /** The proposal to close a year, while it waits for approval. */
  readonly proposed: ProposedClosing | null;
  /** The proposal that waits for approval, whether it closes a year or reopens one. */
  readonly waiting: { readonly yearChangeId: string; readonly endsAt: Instant } | null;
  /** The account numbers that the book has set for the journal. */
  readonly numbers: Readonly<Partial<Record<AccountGroup, string>>>;
}
