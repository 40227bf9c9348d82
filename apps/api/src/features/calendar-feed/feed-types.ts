// The API types of calendar feeds.
import { ArgsType, Field, ID, ObjectType } from '@nestjs/graphql';
import type { Instant } from '@jointly/kernel';
import { OptionalArg } from '../../core/fields/arg-decorators';
import { DateTime } from '../../core/graphql/types/scalars';

@ObjectType({
  description: 'An iCalendar feed. Calendar programs send no token, so the address of the feed is secret.',
})
export class CalendarFeed {
  @Field(() => String, {
    description:
      'Its address on this server: "/calendar/….ics". Anybody who has the address can read the calendar, so keep it secret like a password.',
  })
  path!: string;

  @Field(() => DateTime, { description: 'When the address expires. Ask for a new one then.' })
  expiresAt!: Instant;
}

@ArgsType()
export class CalendarFeedArgs {
  @OptionalArg(ID, 'The asset, for the times when it is taken. Give either this or an enterprise.')
  assetId?: string | null;

  @OptionalArg(ID, 'The enterprise, for its bookings of all assets.')
  enterpriseId?: string | null;
}
