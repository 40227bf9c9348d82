// The queries of a round's summary. See summary.ts.
import type { ResultOf } from 'gql.tada';
import { graphql } from '../../api/graphql';
import { moneyFields } from '../../parts/joint-actions/summary';
import { actionSavingFields } from '../../parts/results/action-savings';

export const roundDocument = graphql(
  `
    query RoundSummary($id: ID!) {
      orderRound(id: $id) {
        phase
        orderedAt
        billedAt
        basis
        terms {
          minimumOrder {
            ...MoneyFields
          }
        }
        supplier {
          name
        }
        order {
          basketCount
          provenSavingOnGoods {
            ...MoneyFields
          }
          goods {
            ...MoneyFields
          }
          freight {
            ...MoneyFields
          }
          deposits {
            ...MoneyFields
          }
          tax {
            ...MoneyFields
          }
          total {
            ...MoneyFields
          }
          lines {
            article {
              code
              name
              unit
            }
            unitPrice {
              amount
              currency
            }
            wanted
            toFillCase
            quantity
            received
            taken
            amount {
              ...MoneyFields
            }
          }
        }
        billing {
          isBilled
          saving {
            ...MoneyFields
          }
          goods {
            ...MoneyFields
          }
          freight {
            ...MoneyFields
          }
          other {
            ...MoneyFields
          }
          fee {
            ...MoneyFields
          }
          tax {
            ...MoneyFields
          }
          total {
            ...MoneyFields
          }
        }
        invoices {
          id
          number
          isCreditNote
          status
          invoicedAt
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
  [moneyFields, actionSavingFields],
);

export const basketsDocument = graphql(
  `
    query RoundSummaryBaskets($id: ID!, $after: String) {
      orderRound(id: $id) {
        baskets(first: 100, after: $after) {
          pageInfo {
            hasNextPage
            endCursor
          }
          nodes {
            id
            status
            enterprise {
              name
            }
            goods {
              ...MoneyFields
            }
            bill {
              total {
                ...MoneyFields
              }
            }
          }
        }
      }
    }
  `,
  [moneyFields],
);

export type Round = NonNullable<ResultOf<typeof roundDocument>['orderRound']>;
