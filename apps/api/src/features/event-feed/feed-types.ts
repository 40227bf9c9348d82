// The types of the event feed.
import { ArgsType, Field, ID, Int, ObjectType } from '@nestjs/graphql';
import { ArrayMaxSize, ArrayMinSize, IsIn, Matches, Max, Min } from 'class-validator';
import { GraphQLScalarType } from 'graphql';
import { allEvents } from '@jointly/domain';
import { LogRestored, type Instant } from '@jointly/kernel';
import { OptionalArg } from '../../core/fields/arg-decorators';
import { connectionType } from '../../core/graphql/types/connection';
import { DateTime } from '../../core/graphql/types/scalars';

const Json = new GraphQLScalarType({ name: 'JSON', description: 'A JSON object. It is used only in answers.' });

@ObjectType({ description: 'An event as the log has it. docs/events.md lists the types with their data.' })
export class FeedEvent {
  @Field(() => ID, { description: 'The id that the event keeps for good, also in exports.' })
  id!: string;

  @Field(() => Int, { description: 'Its number in the association’s log, from 1. Filters and scopes leave gaps.' })
  sequence!: number;

  @Field(() => String, { description: 'What happened, such as "ItemPosted". Later versions add types.' })
  type!: string;

  @Field(() => Int, { description: 'The version of its type’s schema that `data` follows.' })
  schemaVersion!: number;

  @Field(() => String, { description: 'What it happened to: "<category>-<association>.<id>".' })
  stream!: string;

  @Field(() => Int, { description: 'Its number in its stream, from 0.' })
  revision!: number;

  @Field(() => DateTime, { description: 'When it happened. Earlier than `recordedAt` if it was entered later.' })
  occurredAt!: Instant;

  @Field(() => DateTime, { description: 'When the server wrote it to the log.' })
  recordedAt!: Instant;

  @Field(() => Json, {
    description: 'Its fields. Amounts are in minor units. Personal fields, such as names, stay encrypted.',
  })
  data!: object;

  @Field(() => Json, {
    description: '`actor`, `correlationId` and `causationId`; also `command` and `onBehalfOf` if it has them.',
  })
  metadata!: object;
}

export const FeedConnection = connectionType(FeedEvent);

const eventTypes = [...allEvents, LogRestored].map(({ type }) => type);

@ArgsType()
export class FeedArgs {
  @Field(() => Int, { defaultValue: 100, description: 'The most events on a page, from 1 to 100.' })
  @Min(1, { message: 'must be 1 to 100' })
  @Max(100, { message: 'must be 1 to 100' })
  first!: number;

  @OptionalArg(String, 'The last cursor that was stored. Absent for the beginning.')
  @Matches(/^[\w-]{1,20000}$/, { message: 'must be a cursor of this association’s feed' })
  after?: string | null | undefined;

  @OptionalArg([String], 'Only events of these types. Absent for all.')
  @IsIn(eventTypes, { each: true, message: 'must be types of docs/events.md, such as "ItemPosted"' })
  @ArrayMinSize(1, { message: 'must name a type, or be left out' })
  @ArrayMaxSize(eventTypes.length, { message: 'must name each type once' })
  types?: string[] | null;
}
