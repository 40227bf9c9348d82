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
      }
    }
  }
`);

export const campaignList = jointActionList('campaigns', 'campaign', document, (one, visit) =>
  toListRow(visit, one, campaignProgress(one.phase, visit)),
);
