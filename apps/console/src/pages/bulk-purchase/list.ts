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
        knownPrice {
          maximumQuantity {
            value
          }
        }
        demandClosesAt
        commitmentsCloseAt
      }
    }
  }
`);

/**
 * The page that lists all bulk purchases. A purchase is called off if it was cancelled before the goods were ordered.
 * The supplier is named once the award has all its approvals. `unlessWithheld` gives undefined for what the viewer may
 * not see.
 */
export const purchaseList = jointActionList('purchases', 'truck', document, (purchase, visit) => ({
  ...toListRow(visit, purchase, purchaseProgress(purchase, visit)),
  isCalledOff: purchase.phase === 'CANCELLED' && !unlessWithheld(() => purchase.confirmation),
  supplier: unlessWithheld(() =>
    purchase.award?.approvalsOutstanding === 0 ? purchase.award.supplier?.name : undefined,
  ),
}));
