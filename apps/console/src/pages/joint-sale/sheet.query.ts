import { graphql } from '../../api/graphql';
import { earlierPaperFields } from '../../parts/corrections/earlier-paper';

/** What officers need of a sale to a known buyer, and the weighing sheet that waits or was rejected. */
export const sheetFields = graphql(
  `
    fragment SheetFields on JointSale {
      promisesDueAt
      hasSeveralLots
      gainProof
      rejectionReason
      unconfirmedSheet {
        status
        reason
        weighedAt
        reference
        isLast
        evidence {
          ...EarlierPaperFields
        }
        deliveries {
          enterprise {
            id
            name
          }
          grade
          weighedAt
          quantity {
            value
            unit
          }
        }
        costs {
          what
          supplier {
            id
            name
          }
          amount {
            amount
            currency
          }
        }
      }
    }
  `,
  [earlierPaperFields],
);
