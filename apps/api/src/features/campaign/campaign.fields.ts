import { mapAsync } from 'es-toolkit';
import { campaigns, campaignShape, directory, fundingShape, type CampaignDocument } from '@jointly/read-models';
import type { ReadModels } from '@jointly/installation';
import { connectionType, type Connection } from '../../core/graphql/types/connection';
import { PageArgs } from '../../core/fields/general.args';
import { defineField } from '../../core/fields/define-field';
import { pageToConnection, pageRequest } from '../../core/lists/paging';
import { visiblePart, type Visibility } from '../../core/rights/visibility';
import type { Viewer } from '../../core/rights/viewer';
import { actionFundings } from '../funding/funding.queries';

/**
 * Returns what a person may see of a campaign. A member's contributions and sales are visible to people who keep the
 * accounts, and to the member itself.
 */
export async function campaignVisibility(person: Viewer, id: string): Promise<Visibility> {
  // A role that is limited to other joint actions does not count here.
  const viewer = await person.within(id);
  const own = await person.ownEnterprises();
  return { own, all: viewer.seesMembers, totals: viewer.seesTotals };
}

/** The campaigns without the fields that the viewer may not see. */
const visibleTo = (viewer: Viewer, documents: readonly CampaignDocument[]): Promise<CampaignDocument[]> =>
  mapAsync(documents, async (campaign) =>
    visiblePart(await campaignVisibility(viewer, campaign.id), campaignShape, campaign),
  );

/** Returns the campaigns with these ids, without those that do not exist. */
export const campaignsShownTo = async (viewer: Viewer, ids: readonly string[], models: ReadModels) =>
  visibleTo(viewer, await models.campaigns.campaignsById(ids));

export const campaignList = defineField('Query', 'campaigns', {
  description: 'The campaigns of an association, the newest first.',
  type: connectionType(campaignShape),
  args: PageArgs,
  waitsFor: [campaigns, directory],
  async answer(viewer, args, models): Promise<Connection<CampaignDocument>> {
    const page = await models.campaigns.campaigns(pageRequest(args));
    return pageToConnection({ ...page, entries: await visibleTo(viewer, page.entries) });
  },
});

export const campaignFundings = defineField(campaignShape, 'fundings', {
  description: 'Attempts to raise money for it, the latest last.',
  type: [fundingShape],
  ...actionFundings,
});
