import type { Page, PageRequest } from '../paging';
import type { Reader } from '../reader';
import type { CampaignDocument } from './documents';
import type { campaigns } from './projection';

export class CampaignQueries {
  constructor(private readonly reader: Reader<typeof campaigns>) {}

  /** Returns the newest first. */
  campaigns(page: PageRequest): Promise<Page<CampaignDocument>> {
    return this.reader.newestFirst('campaigns', page);
  }

  campaignsById(ids: readonly string[]): Promise<CampaignDocument[]> {
    return this.reader.byIds('campaigns', ids);
  }
}
