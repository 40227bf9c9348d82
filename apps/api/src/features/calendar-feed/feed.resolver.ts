// The API’s query for the address of a calendar feed.
import { Args, Context, Query, Resolver } from '@nestjs/graphql';
import type { RequestContext } from '../../core/graphql/context';
import { checkArguments } from '../../core/graphql/validate';
import { Queries } from '../../core/queries/queries';
import { CalendarFeed, CalendarFeedArgs } from './feed.graphql';
import { feedGrant } from './feed.queries';
import { CalendarFeeds } from './feeds';

@Resolver()
export class CalendarFeedResolver {
  constructor(
    private readonly queries: Queries,
    private readonly feeds: CalendarFeeds,
  ) {}

  @Query(() => CalendarFeed, {
    nullable: true,
    description:
      'An address for calendar programs, with the times when an asset is taken or an enterprise’s bookings. It ends with the mandate or the role under which it was given, and when the person is erased.',
  })
  async calendarFeed(@Args() args: CalendarFeedArgs, @Context() context: RequestContext): Promise<CalendarFeed> {
    checkArguments(CalendarFeedArgs, args);
    const grant = await this.queries.ask(context, feedGrant, args);
    return { path: this.feeds.addressOf(grant), expiresAt: grant.expiresAt };
  }
}
