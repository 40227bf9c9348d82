// The types of the event feed.
import { Field, ID, Int, ObjectType } from '@nestjs/graphql';
import { GraphQLScalarType } from 'graphql';
import type { Instant } from '@jointly/kernel';
import { connectionType } from '../../core/graphql/types/connection';
import { DateTime } from '../../core/graphql/types/scalars';

const Json = new GraphQLScalarType({ name: 'JSON', description: 'A JSON object. It is used only in answers.' });

@ObjectType({ description: 'An event as the log has it. docs/reference/events.md lists the types with their data.' })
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
