import { graphql } from '../../api/graphql';
import { jointActionList, toListRow } from '../../parts/joint-actions/list';
import { campaignProgress } from './stage';

const document = graphql(`
  query ListCampaigns($after: String) {
    list: campaigns(first: 100, after: $after) {
      pageInfo {
        hasNextPage
        endCursor
      }
      nodes {
        id
        title
        phase
        openedAt
        costs {
          id
        }
      }
    }
  }
`);

/** The page with all campaigns. A campaign that was cancelled before it had costs is listed only for officers. */
export const campaignList = jointActionList('campaigns', 'campaign', document, (campaign, visit) => ({
  ...toListRow(visit, campaign, campaignProgress(campaign.phase, visit)),
  isCalledOff: campaign.phase === 'CANCELLED' && campaign.costs.length === 0,
}));
