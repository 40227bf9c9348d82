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

export const purchaseList = jointActionList('purchases', 'truck', document, (purchase, visit) => ({
  ...toListRow(visit, purchase, purchaseProgress(purchase, visit)),
  isCalledOff: purchase.phase === 'CANCELLED' && !unlessWithheld(() => purchase.confirmation),
  supplier: unlessWithheld(() =>
    purchase.award?.approvalsOutstanding === 0 ? purchase.award.supplier?.name : undefined,
  ),
}));
