// Reads the amounts of an annual statement, for its page and for an auditor who recomputes it.
import {
  balancesOfYear,
  buildSections,
  coversYear,
  withDebtsApart,
  type Balances,
  type YearRule,
} from '@jointly/domain';
import { money, type Instant } from '@jointly/kernel';
import { cutsBefore, type YearCuts } from './cuts';
import type { BookYears, Closing } from './documents';
import { readSavedInYear, type Book, type SavingQueries } from './saved-in-year';

export const loadBalancesBetween = async ({ queries }: Book, { opening, closing }: YearCuts): Promise<Balances> =>
  balancesOfYear(await queries.balances(opening), await queries.balances(closing));

/** Splits the parties' balances, since the balance sheet shows their debts and their credits without netting them. */
export const separateDebtsFromCredits = async ({ queries }: Book, balances: Balances, { closing }: YearCuts) =>
  withDebtsApart(balances, await queries.debtsApart(closing));

/**
 * Returns the cuts of the comparison column. If an auditor's permit does not cover the previous year, only that year's
 * final balances are shown. Both cuts are then placed at the year's end, which makes its income and expenses zero.
 */
export function choosePreviousCuts(
  { rule, years }: { readonly rule: YearRule; readonly years: BookYears },
  cuts: YearCuts,
  permittedFrom: Instant | null | undefined,
): YearCuts {
  const { opening, closing } = cutsBefore(cuts, rule, years);
  const isPermitted = coversYear({ start: permittedFrom }, { startsAt: opening.until, endsAt: closing.until });
  return { opening: isPermitted ? opening : closing, closing };
}

interface Columns {
  readonly cuts: YearCuts;
  readonly previousCuts: YearCuts;
  readonly closing: Closing | null;
}

export async function readStatementFigures(
  book: Book,
  { cuts, previousCuts, closing }: Columns,
  models: SavingQueries,
) {
  const balances = await loadBalancesBetween(book, cuts);
  const previousBalances = await loadBalancesBetween(book, previousCuts);
  const splitBalances = await separateDebtsFromCredits(book, balances, cuts);
  const previousSplitBalances = await separateDebtsFromCredits(book, previousBalances, previousCuts);
  const year = { startsAt: cuts.opening.until, endsAt: cuts.closing.until };
  const figures = {
    ...buildSections(book, splitBalances, previousSplitBalances),
    ...(await readSavedInYear(book, { ...year, previousStartsAt: previousCuts.opening.until, closing }, models)),
    reducedByMediators: {
      amount: money(await book.queries.mediated(cuts), book.currency),
      previous: money(await book.queries.mediated(previousCuts), book.currency),
    },
  };
  return { balances, figures };
}
