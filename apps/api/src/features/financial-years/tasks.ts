import { associationBook, CloseYear, momentBefore } from '@jointly/domain';
import { money } from '@jointly/kernel';
import { inKeptBooks } from '../accounts/kept-books';
import { describeYear, readBook } from './book-years';

/** Asks to close one year of each book: the year after the last closed one or, if none is closed, last year. */
export const findYearsToClose = inKeptBooks(async (bookId, { models }) => {
  const id = bookId ?? associationBook;
  const book = await readBook(id, models);
  const { closed: closingsInForce, now, yearAt, currency } = book;
  // A year's `endsAt` is the first moment of the next year.
  const afterLastClosedYear = closingsInForce.at(-1)?.endsAt;
  const momentInYear = afterLastClosedYear ?? momentBefore(yearAt(now).startsAt);
  // `wasKept` says whether the book already had entries in that year.
  const { endsAt, wasKept } = describeYear(book, yearAt(momentInYear));
  // The input only serves to find out whether the viewer may close the year, so the cash count is a placeholder.
  const input = { book: id, yearEndsAt: endsAt, cashCounted: money(0, currency) };
  return wasKept ? [{ definition: CloseYear, input, subjectId: id }] : [];
});
