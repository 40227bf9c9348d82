import { applyDecorators } from '@nestjs/common';
import { ID, Int } from '@nestjs/graphql';
import { Matches, Max, Min } from 'class-validator';
import type { Instant } from '@jointly/kernel';
import { Arg, OptionalArg } from './arg-decorators';
import { enumType } from '../graphql/types/enums';
import { DateTime } from '../graphql/types/scalars';

const SizeArg = (description: string): PropertyDecorator =>
  applyDecorators(
    OptionalArg(Int, description),
    Min(1, { message: 'must be 1 to 100' }),
    Max(100, { message: 'must be 1 to 100' }),
  );

const CursorArg = (description: string): PropertyDecorator =>
  applyDecorators(
    OptionalArg(String, description),
    Matches(/^[A-Za-z0-9_-]{1,600}$/, { message: 'must be a cursor of this list' }),
  );

/**
 * The arguments for a page of a list. A query reads only `first`, `after` and `backward`. `relayPage` translates a
 * client's `last` and `before` to these three before the query runs.
 */
export class PageArgs {
  @SizeArg('The number of entries from the start, from 1 to 100. Give this or `last`.')
  first!: number;

  @CursorArg('The cursor after which to continue. Absent for the first page.')
  after?: string | null;

  @SizeArg('The number of entries from the end, from 1 to 100.')
  last?: number | null;

  @CursorArg('The cursor before which to end. Absent for the last page.')
  before?: string | null;

  /** Whether the list is read from its end, as in `PageRequest`. */
  backward?: boolean;
}

/** A page of a list that has an argument `orderBy`. */
export class SortedPageArgs extends PageArgs {
  @OptionalArg(
    Boolean,
    'Whether `orderBy` begins with the largest or the latest. Entries without a value stay at the end.',
  )
  descending?: boolean | null;
}

/** The arguments of a query for one thing. */
export class IdArgs {
  @Arg(ID, 'An opaque id that never changes.')
  id!: string;
}

export class MemberArgs {
  @OptionalArg(ID, 'The member. Absent for the one that the viewer acts for.')
  enterpriseId?: string | null;
}

export class SpanArgs {
  @Arg(DateTime, 'From then on.')
  start!: Instant;

  @Arg(DateTime, 'Until then.')
  end!: Instant;
}

const MemberOrder = enumType('MemberOrder', 'An order of a list with one entry for each member.', {
  NAME: 'By the member’s name, in the alphabet of the association’s language.',
});

export class MemberPageArgs extends PageArgs {
  @OptionalArg(MemberOrder, 'The order. Absent for the list’s own.')
  orderBy?: 'NAME' | null;
}

/** For lists that have the entries of all books unless one is named. */
export const OnlyBookArg = (): PropertyDecorator =>
  OptionalArg(ID, 'Only those in this book: the id of a consortium, or "association" for the association’s own.');
