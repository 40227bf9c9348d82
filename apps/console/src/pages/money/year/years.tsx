// Loads the financial years of a book, and links to them. An address names a year by its last day: `?year=2026-12-31`.
import { withQuery } from '../../../address/with-query';
import { graphql, type ResultRow } from '../../../api/graphql';
import { Withheld } from '../../../api/withheld';
import { lastMomentBefore } from '../../../texts/moments';
import type { MemberVisit, Visit } from '../../../visit';
import type { Book } from '../book';

const document = graphql(`
  query FinancialYears($book: ID!) {
    financialYears(book: $book) {
      startsAt
      endsAt
      status
      isNextToClose
      wasKept
      isLatestClosed
      proposal {
        id
        kind
      }
      closings {
        number
        closedAt
        reopenedAt
      }
    }
  }
`);

export type Year = ResultRow<typeof document, 'financialYears'>;

const getLastDay = ({ format }: Visit, { endsAt }: Year): string => format.field(lastMomentBefore(endsAt));

/**
 * Loads all years, and as `year` the one that the address names, which is the current year by default. `year` is
 * undefined if the book has no such year.
 */
export async function loadYears(visit: MemberVisit, book: Book) {
  const { financialYears: years } = await visit.query(document, { book: book.id });
  if (!years) throw new Withheld();
  const lastDay = visit.address.searchParams.get('year');
  return { years, year: lastDay ? years.find((year) => getLastDay(visit, year) === lastDay) : years[0] };
}

/** Links to a page of the book for this year. `number` chooses one closing of a year that was closed more than once. */
export const linkToYear = (visit: Visit, book: Book, page: string, year: Year, number?: number): string =>
  withQuery(book.linkTo(page), { year: getLastDay(visit, year), number: number?.toString() });

/** The journal of the whole year. */
export const linkToJournal = (visit: Visit, book: Book, year: Year): string =>
  withQuery(book.linkTo('journal'), { from: visit.format.field(year.startsAt), until: getLastDay(visit, year) });
