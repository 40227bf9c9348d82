import { graphql } from '../../api/graphql';
import { loadAll } from '../../api/all';
import { unlessWithheld } from '../../api/withheld';
import type { PageContent } from '../../frame';
import { jointActionList, toListRow } from '../../parts/joint-actions/list';
import type { MemberVisit } from '../../visit';
import { purchaseProgress } from './stage';

const document = graphql(`
  query ListPurchases($after: String) {
    bulkPurchases(first: 100, after: $after) {
      pageInfo {
        hasNextPage
        endCursor
      }
      nodes {
        id
        title
        phase
        openedAt
        award {
          approvalsOutstanding
          supplier {
            name
          }
        }
        demandClosesAt
        commitmentsCloseAt
      }
    }
  }
`);

export async function purchaseList(visit: MemberVisit): Promise<PageContent> {
  const all = await loadAll(async (after) => (await visit.query(document, { after })).bulkPurchases);
  const rows = all.map((one) => ({
    ...toListRow(visit, one, purchaseProgress(one, visit)),
    supplier: unlessWithheld(() => (one.award?.approvalsOutstanding === 0 ? one.award.supplier?.name : undefined)),
  }));
  return jointActionList(visit, 'purchases', 'truck', rows);
}
