// The arguments that choose a book and a period in it.
import { ArgsType, ID } from '@nestjs/graphql';
import { associationBook } from '@jointly/domain';
import { ifSet, type Instant } from '@jointly/kernel';
import type { InBook } from '@jointly/read-models';
import { OptionalArg } from '../../core/fields/arg-decorators';

export const BookArg = (): PropertyDecorator =>
  OptionalArg(ID, 'The book, by the id of a registered consortium. Absent for the association’s own.');

@ArgsType()
export class BookArgs {
  @BookArg()
  book?: string | null;
}

/** In read models, null stands for the association's own book. */
export const toStoredBook = (book: string | null = null): string | null => (book === associationBook ? null : book);

/** The book and the period. Arguments that are null or left out are not applied. */
export interface BookPeriod {
  readonly book?: string | null;
  readonly start?: Instant | null;
  readonly end?: Instant | null;
  /** The end of the period for queries that show a state, such as the balance sheet. They have no `start` and `end`. */
  readonly asOf?: Instant | null;
  /** The period of accounting dates. The fields above are about the time of recording. */
  readonly periodStartsAt?: Instant | null;
  readonly periodEndsAt?: Instant | null;
}

/** The arguments as the read model takes them. */
export const inBook = ({ book, start, end, asOf = end, periodStartsAt, periodEndsAt }: BookPeriod): InBook =>
  ifSet({ book: toStoredBook(book), from: start, until: asOf, datedFrom: periodStartsAt, datedUntil: periodEndsAt });

export const periodTexts = {
  startsAt: 'Only entries with this accounting date or a later one, whenever they were recorded.',
  endsAt: 'Only entries with an earlier accounting date, whenever they were recorded.',
};
