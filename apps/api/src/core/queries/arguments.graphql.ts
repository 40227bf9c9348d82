import { ArgsType, Field, ID, Int } from '@nestjs/graphql';
import { IsInt, IsOptional, Matches, Max, Min } from 'class-validator';
import type { Instant } from '@jointly/kernel';
import { DateTimeField } from '../graphql/fields';

/** A page of a list. */
@ArgsType()
export class PageArgs {
  @Field(() => Int, { description: 'The number of entries, from 1 to 100.' })
  @IsInt({ message: 'must be a whole number' })
  @Min(1, { message: 'must be 1 to 100' })
  @Max(100, { message: 'must be 1 to 100' })
  first!: number;

  @Field(() => String, {
    nullable: true,
    description: 'The cursor after which to continue. Absent for the first page.',
  })
  @IsOptional()
  @Matches(/^[A-Za-z0-9_-]{1,200}$/, { message: 'must be a cursor of this list' })
  after?: string | null;
}

/** The arguments of a query for one thing. */
@ArgsType()
export class IdArgs {
  @Field(() => ID, { description: 'Its id.' })
  @Matches(/^[A-Za-z0-9_-]{1,80}$/, { message: 'must be an id as this API gave it' })
  id!: string;
}

@ArgsType()
export class SpanArgs {
  @DateTimeField('From then on.')
  start!: Instant;

  @DateTimeField('Until then.')
  end!: Instant;
}
