import { defineField } from '../../core/fields/define-field';
import type { FieldRequest } from '../../core/fields/resolver';
import { FeedConnection } from './feed-types';
import { FeedReaders } from './feed-readers.service';
import { FeedArgs } from './feed.args';
import { pageOfFeed, type FeedPage } from './page';

/** A page reads up to 1,000 events. */
const cost = 1_000;

const commonOptions = { type: FeedConnection, args: FeedArgs, cost, inject: [FeedReaders] } as const;

async function readPage(args: FeedArgs, { context, models }: FieldRequest, readers: FeedReaders): Promise<FeedPage> {
  const reader = await readers.admit(context);
  return pageOfFeed(reader, args, models.of(reader.association));
}

export const eventFeed = defineField('Query', 'eventFeed', {
  ...commonOptions,
  description:
    'The association’s events in order, for auditors and for programs with a key. Store `pageInfo.endCursor` with what you made of the page: it is set on empty pages too. After a restore, the error CURSOR_VOID names the last event that survived. One look is recorded for each reader and day.',
  resolve: readPage,
});

export const followEventFeed = defineField('Subscription', 'eventFeed', {
  ...commonOptions,
  description:
    'The pages of the query `eventFeed`: first those after the cursor, then new events as they are recorded. Only the first page can be empty.',
  async resolve(args, request, readers): Promise<FeedPage> {
    const { context } = request;
    // A subscription calls this resolver again and again. Each call leaves its end cursor in `context.progress`, and
    // the next call gets that cursor as `context.live.cursor`.
    const page = await readPage({ ...args, after: context.live?.cursor ?? args.after }, request, readers);
    const { endCursor: cursor, hasNextPage: hasMore } = page.pageInfo;
    context.progress = { cursor, hasMore, isEmpty: page.nodes.length === 0 };
    return page;
  },
});
