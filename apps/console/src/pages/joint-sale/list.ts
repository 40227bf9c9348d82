import { graphql } from '../../api/graphql';
import { loadAll } from '../../api/all';
import type { PageContent } from '../../frame';
import { jointActionList, toListRow } from '../../parts/joint-actions/list';
import type { MemberVisit } from '../../visit';
import { saleProgress } from './stage';

const document = graphql(`
  query ListSales($after: String) {
    jointSales(first: 100, after: $after) {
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

export async function saleList(visit: MemberVisit): Promise<PageContent> {
  const all = await loadAll(async (after) => (await visit.query(document, { after })).jointSales);
  const rows = all.map((one) => toListRow(visit, one, saleProgress(one, visit)));
  return jointActionList(visit, 'sales', 'tag', rows);
}
