import { Inject } from '@nestjs/common';
import { Args, Context, Query, Resolver, Subscription } from '@nestjs/graphql';
import type { AllReadModels } from '@jointly/installation';
import type { RequestContext } from '../../core/graphql/context';
import { Costs } from '../../core/graphql/cost';
import { checkArguments } from '../../core/graphql/validate';
import { READ_MODELS } from '../../core/installation/tokens';
import { FeedArgs, FeedConnection } from './event-feed.graphql';
import { FeedReaders } from './feed-readers';
import { pageOfFeed, type FeedPage } from './page';

/** A page reads up to 1,000 events. */
const cost = 1_000;

@Resolver()
export class EventFeedResolver {
  constructor(
    private readonly readers: FeedReaders,
    @Inject(READ_MODELS) private readonly models: AllReadModels,
  ) {}

  @Query(() => FeedConnection, {
    nullable: true,
    description:
      'The association’s events in order, for auditors and for programs with a key. Store `pageInfo.endCursor` with what you made of the page: it is set on empty pages too. After a restore, the error CURSOR_VOID names the last event that survived. One look is recorded for each reader and day.',
  })
  @Costs(cost)
  async eventFeed(@Args() args: FeedArgs, @Context() context: RequestContext): Promise<FeedPage> {
    checkArguments(FeedArgs, args);
    const reader = await this.readers.admit(context);
    return pageOfFeed(reader, args, this.models.of(reader.association));
  }

  @Subscription(() => FeedConnection, {
    name: 'eventFeed',
    description:
      'The pages of the query `eventFeed`: first those after the cursor, then new events as they are recorded. Only the first page can be empty.',
  })
  @Costs(cost)
  async followEventFeed(@Args() args: FeedArgs, @Context() context: RequestContext): Promise<FeedPage> {
    const page = await this.eventFeed({ ...args, after: context.live?.cursor ?? args.after }, context);
    const { endCursor: cursor, hasNextPage: hasMore } = page.pageInfo;
    context.progress = { cursor, hasMore, isEmpty: page.nodes.length === 0 };
    return page;
  }
}
