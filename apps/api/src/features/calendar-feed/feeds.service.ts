import { Inject, Injectable } from '@nestjs/common';
import { feedTokens, type FeedGrant, type GrantTokens } from '@jointly/privacy';
import type { Installation } from '@jointly/installation';
import { INSTALLATION } from '../../core/installation/tokens';
import { assetFeed } from './asset-feed';
import { enterpriseFeed } from './enterprise-feed';
import { loadFeedViewer } from './feed-access';
import { writeCalendar } from './ics';

export const feedPath = '/calendar';

/** Creates the addresses of feeds, and reads the feeds. */
@Injectable()
export class CalendarFeeds {
  private readonly tokens: GrantTokens<FeedGrant>;

  constructor(@Inject(INSTALLATION) private readonly installation: Installation) {
    this.tokens = feedTokens(installation.keys.secrets.feed);
  }

  addressOf(grant: FeedGrant): string {
    return `${feedPath}/${this.tokens.encode(grant)}.ics`;
  }

  /** The text of the calendar. Undefined if the address is invalid, or its creator has lost the right to it. */
  async read(token: string): Promise<string | undefined> {
    const grant = this.tokens.decode(token);
    if (!grant) return undefined;
    const models = this.installation.models.of(grant.association);
    const viewer = await loadFeedViewer(grant, models);
    if (!viewer) return undefined;
    const { secrets } = this.installation.keys;
    const { kind, id } = grant.of;
    // Only an asset's feed needs the secrets. It shows other members' bookings, and has to hide their ids.
    const feed = kind === 'ASSET' ? await assetFeed(viewer, id, models, secrets) : await enterpriseFeed(id, models);
    return feed && writeCalendar(feed);
  }
}
