import { graphql } from '../../api/graphql';
import { jointActionList, toListRow } from '../../parts/joint-actions/list';
import { findShownStage } from '../../parts/joint-actions/shown-stage';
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
        isCancelled
        openedAt
        costs {
          id
        }
        fundings {
          outcome
        }
      }
    }
  }
`);

/** The page with all campaigns. A campaign that was cancelled before it had costs or billed anybody is listed only for officers. */
export const campaignList = jointActionList('campaigns', 'campaign', document, (campaign, visit) => ({
  ...toListRow(
    visit,
    { ...campaign, phase: findShownStage(campaign, campaign.phase) },
    campaignProgress(findShownStage(campaign, campaign.phase), visit),
  ),
  isCalledOff:
    campaign.isCancelled &&
    campaign.costs.length === 0 &&
    campaign.fundings.every(({ outcome }) => outcome !== 'SPENT'),
}));
