// Lists the closed statements of all books for an audit, with the amounts that their pages show.
import { mapAsync, pick, sortBy } from 'es-toolkit';
import { associationBook, coversYear, isWithin, type Permit, type YearRule } from '@jointly/domain';
import { orThrow, type Currency } from '@jointly/kernel';
import type { AccountQueries } from '../queries';
import { cutsOfClosing, type YearCuts } from './cuts';
import type { BookYears, Closing } from './documents';
import type { SavingQueries } from './saved-in-year';
import { choosePreviousCuts, readStatementFigures } from './statement-figures';

type Scope = Omit<Permit['scope'], 'purpose'>;

interface Models extends SavingQueries {
  readonly accounts: AccountQueries;
  readonly directory: { association(): Promise<(YearRule & { readonly currency: Currency }) | undefined> };
}

/** Whether a permit for the statement's year covers what was entered for that year until its closing. */
export const reachesClosing = (scope: Scope, { closedAt }: Closing): boolean =>
  scope.coversLateEntries === true || isWithin(scope, closedAt);

/** Lists the closings of the years within a permit's period, also reopened ones, in the order of the log. */
export async function listClosingsWithin(scope: Scope, { accounts }: Pick<Models, 'accounts'>) {
  const closings = (await accounts.yearsOfAllBooks()).flatMap((years) =>
    years.closings.filter((closing) => coversYear(scope, closing)).map((closing) => ({ years, closing })),
  );
  return sortBy(closings, [({ closing }) => closing.sequence]);
}

function describeColumn({ opening, closing }: YearCuts, { closings }: BookYears) {
  const isGross = closings.find(({ sequence }) => sequence === closing.sequence)?.isGross ?? true;
  return { opening, closing, isGross };
}

export async function readSignedStatement(years: BookYears, closing: Closing, scope: Scope, models: Models) {
  const rule = orThrow(await models.directory.association(), 'the association');
  const { currency, timeZone } = rule;
  const book = { id: years.book ?? associationBook, currency, queries: models.accounts.yearsOfBook(years.book) };
  const cuts = cutsOfClosing(closing);
  const previousCuts = choosePreviousCuts({ rule, years }, cuts, scope.start);
  const { figures } = await readStatementFigures(book, { cuts, previousCuts, closing }, models);
  return {
    ...pick(closing, ['number', 'sequence', 'closedAt', 'reopenedAt', 'countedAt', 'showsResults', 'resultsVersion']),
    book: book.id,
    currency,
    timeZone,
    year: describeColumn(cuts, years),
    previousYear: describeColumn(previousCuts, years),
    figures,
    cashInBooks: await book.queries.cashAtCount(closing, timeZone),
  };
}

/** Reads the statements that can be recomputed from an export under the permit. */
export async function readSignedStatements(scope: Scope, models: Models) {
  if (scope.actions) return [];
  const reached = (await listClosingsWithin(scope, models)).filter(({ closing }) => reachesClosing(scope, closing));
  return mapAsync(reached, ({ years, closing }) => readSignedStatement(years, closing, scope, models));
}
