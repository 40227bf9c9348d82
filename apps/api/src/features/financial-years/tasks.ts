import { associationBook, CloseYear, momentBefore } from '@jointly/domain';
import { money } from '@jointly/kernel';
import { inKeptBooks } from '../accounts/kept-books';
import { describeYear, readBook } from './book-years';

/** For each book, the year after the last closed one or, if none is closed, last year. */
export const findYearsToClose = inKeptBooks(async (book, { models }) => {
  const id = book ?? associationBook;
  const kept = await readBook(id, models);
  const { closed, now, yearAt, currency } = kept;
  const { endsAt, wasKept } = describeYear(kept, yearAt(closed.at(-1)?.endsAt ?? momentBefore(yearAt(now).startsAt)));
  const input = { book: id, yearEndsAt: endsAt, cashCounted: money(0, currency) };
  return wasKept ? [{ definition: CloseYear, input, subjectId: id }] : [];
});
