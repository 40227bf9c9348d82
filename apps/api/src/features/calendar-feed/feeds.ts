import type { FeedGrant, GrantTokens, Secrets } from '@jointly/privacy';
import type { ReadModels } from '@jointly/installation';
import { assetFeed } from './asset-feed';
import { enterpriseFeed } from './enterprise-feed';
import { viewerOf } from './grounds';
import { icsOf } from './ics';

export const feedPath = '/calendar';

/** Creates the addresses of feeds, and reads the feeds. */
export class CalendarFeeds {
  constructor(
    private readonly tokens: GrantTokens<FeedGrant>,
    private readonly models: ReadModels,
    // An asset's feed also shows others' bookings, whose ids this secret hides. An enterprise's feed has only its own.
    private readonly secrets: Pick<Secrets, 'feedEntry'>,
  ) {}

  addressOf(grant: FeedGrant): string {
    return `${feedPath}/${this.tokens.encode(grant)}.ics`;
  }

  /** The text of the calendar. Undefined if the address is invalid, or its creator has lost the right to it. */
  async read(token: string): Promise<string | undefined> {
    const grant = this.tokens.decode(token);
    const viewer = grant && (await viewerOf(grant, this.models));
    if (!grant || !viewer) return undefined;
    const { kind, id } = grant.of;
    const feed =
      kind === 'ASSET'
        ? await assetFeed(viewer, id, this.models, this.secrets)
        : await enterpriseFeed(viewer, id, this.models);
    return feed && icsOf(feed);
  }
}
