import { graphql } from '../../api/graphql';
import { loadAll } from '../../api/all';
import type { PageContent } from '../../frame';
import { jointActionList, toListRow } from '../../parts/joint-actions/list';
import type { MemberVisit } from '../../visit';
import { campaignProgress } from './stage';

const document = graphql(`
  query ListCampaigns($after: String) {
    campaigns(first: 100, after: $after) {
      pageInfo {
        hasNextPage
        endCursor
      }
      nodes {
        id
        title
        phase
        openedAt
        dueAt
      }
    }
  }
`);

export async function campaignList(visit: MemberVisit): Promise<PageContent> {
  const all = await loadAll(async (after) => (await visit.query(document, { after })).campaigns);
  const rows = all.map((one) => toListRow(visit, one, campaignProgress(one, visit)));
  return jointActionList(visit, 'campaigns', 'campaign', rows);
}
