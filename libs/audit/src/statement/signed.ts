// The statement of a closed financial year, as a server states it. The audit recomputes it from the events.
import { associationBook, bookOf, type buildSections } from '@jointly/domain';
import type { ResultLine } from '@jointly/indicators';
import type { Currency, Instant, Money } from '@jointly/kernel';
import type { Backing } from '../figures/backing';

/** Selects the postings that are dated before `until`, and were recorded before the event with the number `sequence`. */
export interface Cut {
  readonly until: Instant;
  readonly sequence: number | null;
}

/** The year of a statement, or the year before it. */
export interface Column {
  readonly opening: Cut;
  readonly closing: Cut;
  /** Whether a party's debts stand apart from its credit. */
  readonly isGross: boolean;
}

export type Sections = ReturnType<typeof buildSections>;
export type BothYears = Readonly<Record<'amount' | 'previous', Money>>;

interface SignedFigures extends Sections {
  /** The proven saving (`isHard`) and the estimated one. */
  readonly membersSaved: readonly (BothYears & { readonly isHard: boolean })[];
  readonly borneByAssociation: BothYears | null;
  /** What the association took in that is no saving, such as grants. */
  readonly uncounted: BothYears | null;
  readonly saved: BothYears | null;
  readonly reducedByMediators: BothYears;
}

export interface SignedStatement {
  readonly book: string;
  readonly number: number;
  /** The number of the event that closed the year. */
  readonly sequence: number;
  readonly closedAt: Instant;
  readonly reopenedAt: Instant | null;
  readonly currency: Currency;
  readonly timeZone: string;
  /**
   * Whether its savings follow the formula of the results, in `resultsVersion`. Early releases used another formula.
   */
  readonly showsResults: boolean;
  readonly resultsVersion: number;
  readonly year: Column;
  readonly previousYear: Column;
  readonly figures: SignedFigures;
  /** Splits the saving by its evidence. Only an export has this, and nobody signed it. */
  readonly backing?: Backing;
  readonly countedAt: Instant;
  /** The cash in the books at the end of the day of the count, in minor units. */
  readonly cashInBooks: number;
}

/** Selects the results of one book in the column's year. The association's statement has those of all books. */
export const selectLines = (lines: readonly ResultLine[], book: string, { opening, closing }: Column) =>
  lines
    .filter(({ at }) => opening.until <= at && at < closing.until)
    .filter(({ action }) => book === associationBook || bookOf(action.id) === book);

export const isBeforeCut = ({ date, sequence }: { date: Instant; sequence: number }, cut: Cut): boolean =>
  date < cut.until && sequence < (cut.sequence ?? Infinity);
