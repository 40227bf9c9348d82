import type { ResultOf } from 'gql.tada';
import { graphql } from '../../api/graphql';
import { proposalFields } from '../decisions';
import { rejectedPaperFields } from '../rejected-papers';
import type { membersByName } from '../parties/members-by-name';

const priceFields = graphql(`
  fragment PriceFields on GradePrice {
    grade
    unitPrice {
      amount
      currency
    }
  }
`);

/**
 * A sale with everything that officers need, and the actions that they can take now. Gate prices are those that traders
 * pay a member that sells alone. The `value` of an offer is what everything that members promised would bring.
 */
export const staffDocument = graphql(
  `
    query RunSale($id: ID!, $supplier: String) {
      jointSale(id: $id) {
        id
        title
        phase
        dueAt
        currency
        item {
          name
          unit
        }
        terms {
          grades
          target {
            value
            unit
          }
        }
        promised {
          value
          unit
        }
        handedOver {
          value
          unit
        }
        gatePrices {
          notedAt
          prices {
            ...PriceFields
          }
        }
        offers {
          expiresAt
          buyer {
            id
            name
          }
          exchange {
            rate
            source
          }
          value {
            amount
            currency
          }
          prices {
            ...PriceFields
          }
        }
        contract {
          buyer {
            id
            name
          }
          exchange {
            rate
            source
          }
          prices {
            ...PriceFields
          }
        }
        lots {
          id
          reference
          grade
          deliveries {
            id
            quantity {
              value
              unit
            }
          }
          result {
            accepted {
              value
              unit
            }
            amount {
              amount
              currency
            }
          }
        }
        costs {
          id
          what
          borneBy
          amount {
            amount
            currency
          }
          supplier {
            id
          }
        }
        parts(first: 100) {
          nodes {
            enterprise {
              id
              name
            }
            isExcused
            promised {
              grade
              leastPrice {
                amount
              }
              quantity {
                value
              }
            }
            deliveries {
              id
              grade
              weighedAt
              quantity {
                value
                unit
              }
            }
          }
        }
        ...RejectedPapers
        viewerActions {
          command
          refusal {
            code
          }
        }
      }
      proposals {
        ...ProposalFields
      }
      suppliers(first: 100, search: $supplier) {
        pageInfo {
          hasNextPage
        }
        nodes {
          id
          name
          status
        }
      }
    }
  `,
  [priceFields, proposalFields, rejectedPaperFields],
);

/** What officers see of a sale, with all members by name. */
export type StaffData = ResultOf<typeof staffDocument> & {
  readonly members: Awaited<ReturnType<typeof membersByName>>;
};
export type StaffSale = NonNullable<StaffData['jointSale']>;
export type GradePrice = ResultOf<typeof priceFields>;
