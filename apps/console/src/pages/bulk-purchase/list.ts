import { graphql } from '../../api/graphql';
import { unlessWithheld } from '../../api/withheld';
import { jointActionList, toListRow } from '../../parts/joint-actions/list';
import { purchaseProgress } from './stage';

const document = graphql(`
  query ListPurchases($after: String) {
    list: bulkPurchases(first: 100, after: $after) {
      pageInfo {
        hasNextPage
        endCursor
      }
      nodes {
        id
        title
        phase
        openedAt
        confirmation {
          unitPrice {
            amount
          }
        }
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

export const purchaseList = jointActionList('purchases', 'truck', document, (one, visit) => ({
  ...toListRow(visit, one, purchaseProgress(one, visit)),
  isCalledOff: one.phase === 'CANCELLED' && !unlessWithheld(() => one.confirmation),
  supplier: unlessWithheld(() => (one.award?.approvalsOutstanding === 0 ? one.award.supplier?.name : undefined)),
}));
