// The savings that an annual statement shows, for its year and for the year before. Hard and soft savings are shown
// separately.
import { partition } from 'es-toolkit';
import { associationBook, bookOf } from '@jointly/domain';
import { addUpResults, addUpAfterTax, findFormerClass, type Period } from '@jointly/indicators';
import { campaignSales, idsOf, later, money, type Currency, type Instant } from '@jointly/kernel';
import type { PeriodQueries, ResultQueries } from '../../facts';
import type { Closing } from './documents';
import type { YearQueries } from './queries';
import type { AnnualStatement } from './shapes';

export interface Book {
  readonly id: string;
  readonly currency: Currency;
  readonly queries: YearQueries;
}

export interface SavingQueries {
  readonly results: ResultQueries;
  readonly periods: PeriodQueries;
}

type SavedInYear = Pick<AnnualStatement, 'membersSaved' | 'borneByAssociation' | 'uncounted' | 'saved'>;

interface TwoYears {
  readonly previousStartsAt: Instant;
  readonly startsAt: Instant;
  readonly endsAt: Instant;
  readonly closing: Closing | null;
}

/**
 * Reads the savings of both years. The statement of a closed year must not change. So a year that an earlier release
 * closed keeps the formula of that release. The closing of such a year has no `showsResults`.
 */
export async function readSavedInYear(book: Book, years: TwoYears, models: SavingQueries): Promise<SavedInYear> {
  const wasClosedByEarlierRelease = years.closing && !years.closing.showsResults;
  const read = wasClosedByEarlierRelease ? readRecordedSavings : readResults;
  const figures = await read(book, years, models);
  const membersSaved = figures.membersSaved.filter(
    ({ amount, previous }) => amount.minor !== 0 || previous.minor !== 0,
  );
  return { ...figures, membersSaved };
}

/** Reads a book's result lines. A closed year keeps the events and the formula that it had at its closing. */
export async function readLinesOfBook(book: Book, period: Period, closing: Closing | null, results: ResultQueries) {
  const listActionsInBook = async () => idsOf(await results.actions()).filter((id) => bookOf(id) === book.id);
  const scope = book.id === associationBook ? {} : { action: await listActionsInBook() };
  return results.lines(scope, { period, upTo: closing?.sequence, version: closing?.resultsVersion });
}

/** Adds up the savings of `results`. */
async function readResults(book: Book, years: TwoYears, { results }: SavingQueries): Promise<SavedInYear> {
  const period = { from: years.previousStartsAt, until: years.endsAt };
  const lines = await readLinesOfBook(book, period, years.closing, results);
  const [ofThisYear, ofPreviousYear] = partition(lines, ({ at }) => at >= years.startsAt);
  const thisYear = addUpResults(ofThisYear, book.currency);
  const previousYear = addUpResults(ofPreviousYear, book.currency);
  const compareYears = (name: keyof SavedInYear | 'softSaved') => ({
    amount: thisYear[name],
    previous: previousYear[name],
  });
  return {
    membersSaved: [
      { isHard: true, ...compareYears('membersSaved') },
      { isHard: false, ...compareYears('softSaved') },
    ],
    borneByAssociation: compareYears('borneByAssociation'),
    uncounted: compareYears('uncounted'),
    saved: compareYears('saved'),
  };
}

/** Adds up the savings as earlier releases did: against every baseline, and in the year in which they were recorded. */
async function readRecordedSavings(book: Book, years: TwoYears, { periods }: SavingQueries): Promise<SavedInYear> {
  const scope = book.id === associationBook ? {} : { action: await book.queries.actionIds() };
  // What was recorded at the very end of a year counts in it, so both limits are moved by one millisecond.
  const period = { from: later(years.previousStartsAt, 1), until: later(years.endsAt, 1) };
  const changes = (await periods.savingChanges(scope, period)).filter(
    ({ basis, baselineCost }) => basis !== campaignSales && baselineCost.currency === book.currency,
  );
  const membersSaved = ['HARD', 'SOFT'].map((savingClass) => {
    const changesOfClass = changes.filter((change) => findFormerClass(change) === savingClass);
    const [ofThisYear, ofPreviousYear] = partition(changesOfClass, ({ recordedAt }) => recordedAt > years.startsAt);
    return {
      isHard: savingClass === 'HARD',
      amount: money(addUpAfterTax(ofThisYear), book.currency),
      previous: money(addUpAfterTax(ofPreviousYear), book.currency),
    };
  });
  return { membersSaved, borneByAssociation: null, uncounted: null, saved: null };
}
