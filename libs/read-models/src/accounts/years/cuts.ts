// A year's figures are the difference between two cuts through a book: one at its start, and one at its end.
import { findFinancialYear, momentBefore, type FinancialYear, type YearRule } from '@jointly/domain';
import type { Instant } from '@jointly/kernel';
import { standingClosings } from './closings';
import type { BookYears, Closing } from './documents';

/**
 * A cut selects the postings whose own date is before `until`. For a closed year, `sequence` is the number of the
 * closing event, and only postings that were recorded before it count. For an open year, it is null.
 */
export interface Cut {
  readonly until: Instant;
  readonly sequence: number | null;
  /** If set, only postings that were recorded before this time count. */
  readonly recordedUntil?: Instant;
}

export interface YearCuts {
  readonly opening: Cut;
  readonly closing: Cut;
}

/** Returns the cut at the start or the end of a year. If a closing covers that moment, the cut has its `sequence`. */
export function cutAt(until: Instant, years: BookYears): Cut {
  const coveringClosing = standingClosings(years).find(({ endsAt }) => until <= endsAt);
  return { until, sequence: coveringClosing?.sequence ?? null };
}

export const cutsOfYear = ({ startsAt, endsAt }: FinancialYear, years: BookYears): YearCuts => ({
  opening: cutAt(startsAt, years),
  closing: cutAt(endsAt, years),
});

/**
 * The cuts of a year as it was closed. They stay the same after it is reopened, so its statement can be printed again.
 */
export const cutsOfClosing = ({ startsAt, endsAt, sequence, previousSequence }: Closing): YearCuts => ({
  opening: { until: startsAt, sequence: previousSequence ?? sequence },
  closing: { until: endsAt, sequence },
});

/** Takes the cuts of an annual statement, and returns the previous year's cuts as they stood when it was made. */
export function cutsBefore(cuts: YearCuts, rule: YearRule, years: BookYears): YearCuts {
  // The previous year ends where the statement's year begins.
  const endCut = cuts.opening;
  const previousClosing = years.closings.find(
    ({ sequence, endsAt }) => sequence === endCut.sequence && endsAt === endCut.until,
  );
  if (previousClosing) return cutsOfClosing(previousClosing);

  // The previous year has no closing of its own. It is open, or was closed together with a later year.
  const { startsAt } = findFinancialYear(momentBefore(endCut.until), rule, standingClosings(years));
  const isOpen = endCut.sequence === null;
  const startCut = isOpen ? cutAt(startsAt, years) : { until: startsAt, sequence: endCut.sequence };
  return { opening: startCut, closing: endCut };
}
