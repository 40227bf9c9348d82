import type { ResultOf } from 'gql.tada';
import { graphql } from '../../api/graphql';
import { moneyFields, quantityFields } from '../../parts/joint-actions/summary';
import { actionSavingFields } from '../../parts/results/action-savings';

/**
 * The data for the summary of a sale. Each of the `parts` has what one member promised and delivered. A lot is one
 * shipment to the buyer. Each of the `shares` is one member's share of what the buyer paid.
 */
export const document = graphql(
  `
    query SaleSummary($id: ID!, $after: String) {
      jointSale(id: $id) {
        phase
        dueAt
        item {
          unit
        }
        terms {
          target {
            ...QuantityFields
          }
        }
        promised {
          ...QuantityFields
        }
        handedOver {
          ...QuantityFields
        }
        contract {
          buyer {
            name
          }
        }
        offers {
          id
          buyer {
            name
          }
          value {
            ...MoneyFields
          }
        }
        lots {
          id
          reference
          grade
          quantity {
            ...QuantityFields
          }
          result {
            accepted {
              ...QuantityFields
            }
            amount {
              ...MoneyFields
            }
          }
        }
        costs {
          id
          what
          supplier {
            name
          }
          amount {
            ...MoneyFields
          }
        }
        shares {
          id
          enterprise {
            name
          }
          quantity {
            ...QuantityFields
          }
          proceeds {
            ...MoneyFields
          }
          costs {
            ...MoneyFields
          }
          due {
            ...MoneyFields
          }
          amount {
            ...MoneyFields
          }
        }
        parts(first: 100, after: $after) {
          pageInfo {
            hasNextPage
            endCursor
          }
          nodes {
            id
            enterprise {
              name
            }
            promised {
              quantity {
                ...QuantityFields
              }
            }
            deliveries {
              quantity {
                ...QuantityFields
              }
            }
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

export type Sale = NonNullable<ResultOf<typeof document>['jointSale']>;
