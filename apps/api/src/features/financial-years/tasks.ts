import { associationBook, CloseYear, momentBefore } from '@jointly/domain';
import { days, later, money } from '@jointly/kernel';
import { inKeptBooks } from '../accounts/kept-books';
import { readBook } from './book-years';

/** For each book, the year after the last closed one or, if none is closed, last year. */
export const findYearsToClose = inKeptBooks(async (book, { models }) => {
  const id = book ?? associationBook;
  const { closed, now, yearAt, queries, currency } = await readBook(id, models);
  const { endsAt } = yearAt(closed.at(-1)?.endsAt ?? momentBefore(yearAt(now).startsAt));
  // A year was not kept here if it has only the opening balances, on its last day.
  const wasKept = ((await queries.firstDate()) ?? now) < later(endsAt, -days(1));
  const input = { book: id, yearEndsAt: endsAt, cashCounted: money(0, currency) };
  return wasKept ? [{ definition: CloseYear, input, subjectId: id }] : [];
});
