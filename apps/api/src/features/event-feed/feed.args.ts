import { Field, Int } from '@nestjs/graphql';
import { ArrayMaxSize, ArrayMinSize, IsIn, Matches, Max, Min } from 'class-validator';
import { allEvents } from '@jointly/domain';
import { LogRestored } from '@jointly/kernel';
import { OptionalArg } from '../../core/fields/arg-decorators';

const eventTypes = [...allEvents, LogRestored].map(({ type }) => type);

export class FeedArgs {
  @Field(() => Int, { defaultValue: 100, description: 'The most events on a page, from 1 to 100.' })
  @Min(1, { message: 'must be 1 to 100' })
  @Max(100, { message: 'must be 1 to 100' })
  first!: number;

  @OptionalArg(String, 'The last cursor that was stored. Absent for the beginning.')
  @Matches(/^[\w-]{1,20000}$/, { message: 'must be a cursor of this association’s feed' })
  after?: string | null | undefined;

  @OptionalArg([String], 'Only events of these types. Absent for all.')
  @IsIn(eventTypes, { each: true, message: 'must be types of docs/reference/events.md, such as "ItemPosted"' })
  @ArrayMinSize(1, { message: 'must name a type, or be left out' })
  @ArrayMaxSize(eventTypes.length, { message: 'must name each type once' })
  types?: string[] | null;
}
