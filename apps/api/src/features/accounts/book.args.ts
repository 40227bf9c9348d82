// The arguments that choose a book and a period in it.
import { ID } from '@nestjs/graphql';
import { associationBook } from '@jointly/domain';
import { ifSet, type Instant } from '@jointly/kernel';
import type { InBook } from '@jointly/read-models';
import { OptionalArg } from '../../core/fields/arg-decorators';
import { PageArgs } from '../../core/fields/general.args';
import { DateTime } from '../../core/graphql/types/scalars';

export const BookArg = (): PropertyDecorator =>
  OptionalArg(ID, 'The book, by the id of a registered consortium. Absent for the association’s own.');

export class BookArgs {
  @BookArg()
  book?: string | null;
}

/** In read models, null stands for the association's own book. */
export const toStoredBook = (book: string | null = null): string | null => (book === associationBook ? null : book);

/** The book and the period. Arguments that are null or left out are not applied. */
export interface BookPeriod extends BookStateArgs, Pick<BookPageArgs, 'periodStartsAt'> {
  /** The period of recording. Queries that show a state have `asOf` instead. */
  readonly start?: Instant | null;
  readonly end?: Instant | null;
}

/**
 * Converts the arguments to the read model's filter. `from` and `until` are times of recording, while `datedFrom` and
 * `datedUntil` are accounting dates.
 */
export const inBook = ({ book, start, end, asOf = end, periodStartsAt, periodEndsAt }: BookPeriod): InBook =>
  ifSet({ book: toStoredBook(book), from: start, until: asOf, datedFrom: periodStartsAt, datedUntil: periodEndsAt });

const endText = 'Only entries with an earlier accounting date, whenever they were recorded.';

/** The state of a book at some time. */
export class BookStateArgs extends BookArgs {
  @OptionalArg(DateTime, 'The state at that time, regardless of later entries. Absent for now.')
  asOf?: Instant | null;

  @OptionalArg(DateTime, endText)
  periodEndsAt?: Instant | null;
}

/** A page of the entries of a period. */
export class BookPageArgs extends PageArgs {
  @BookArg()
  book?: string | null;

  @OptionalArg(DateTime, 'Only entries with this accounting date or a later one, whenever they were recorded.')
  periodStartsAt?: Instant | null;

  @OptionalArg(DateTime, endText)
  periodEndsAt?: Instant | null;
}
