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

export const campaignList = jointActionList('campaigns', 'campaign', document, (listed, visit) => ({
  ...toListRow(visit, listed, campaignProgress(listed.phase, visit)),
  isCalledOff: listed.phase === 'CANCELLED' && listed.costs.length === 0,
}));
