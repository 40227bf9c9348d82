// Loads a purchase and its participants for the audit page that shows a joint action as it was at a past moment.
import type { ResultOf } from 'gql.tada';
import { graphql } from '../../api/graphql';
import { moneyFields, quantityFields } from '../../parts/joint-actions/summary';
import { actionSavingFields } from '../../parts/results/action-savings';

export const purchaseDocument = graphql(
  `
    query PurchaseSummary($id: ID!) {
      bulkPurchase(id: $id) {
        phase
        demandClosesAt
        commitmentsCloseAt
        item {
          unit
        }
        demanded {
          members
          quantity {
            ...QuantityFields
          }
        }
        committed {
          members
          quantity {
            ...QuantityFields
          }
        }
        confirmation {
          quantity {
            ...QuantityFields
          }
          landedCost {
            ...MoneyFields
          }
        }
        acceptedQuantity {
          ...QuantityFields
        }
        award {
          supplier {
            name
          }
        }
        baselines {
          id
          source
          status
          schedule {
            from
            unitPrice {
              amount
              currency
            }
          }
        }
        offers {
          id
          supplier {
            name
          }
          tiers {
            from
            unitPrice {
              amount
              currency
            }
          }
        }
        deliveries {
          id
          reference
          recordedAt
          quantity {
            ...QuantityFields
          }
        }
        invoices {
          id
          number
          creditsId
          awaitsApproval
          voided
          total {
            ...MoneyFields
          }
        }
        results {
          ...ActionSavingFields
        }
      }
    }
  `,
  [moneyFields, quantityFields, actionSavingFields],
);

export const membersDocument = graphql(
  `
    query PurchaseSummaryMembers($id: ID!, $after: String) {
      bulkPurchase(id: $id) {
        participants(first: 100, after: $after) {
          pageInfo {
            hasNextPage
            endCursor
          }
          nodes {
            id
            enterprise {
              name
            }
            demand {
              quantity {
                ...QuantityFields
              }
            }
            commitment {
              status
              quantity {
                ...QuantityFields
              }
            }
            acceptedQuantity {
              ...QuantityFields
            }
            allocations {
              tax {
                ...MoneyFields
              }
              amount {
                ...MoneyFields
              }
            }
          }
        }
      }
    }
  `,
  [moneyFields, quantityFields],
);

export type Purchase = NonNullable<ResultOf<typeof purchaseDocument>['bulkPurchase']>;
