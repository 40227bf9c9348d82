import { graphql } from '../../api/graphql';

/**
 * What each member promised and delivered in a joint sale. `leastPrice` is the lowest price that the member accepts.
 * `dateStanding` says how a moved deadline for deliveries affects the member's promise.
 */
export const partsDocument = graphql(`
  query PartsOfSale($id: ID!, $after: String) {
    jointSale(id: $id) {
      parts(first: 100, after: $after) {
        pageInfo {
          hasNextPage
          endCursor
        }
        nodes {
          enterprise {
            id
            name
          }
          isExcused
          isUnweighed
          dateStanding
          promised {
            grade
            leastPrice {
              amount
            }
            quantity {
              value
              unit
            }
          }
          deliveries {
            id
            grade
            weighedAt
            advance {
              amount
              currency
            }
            quantity {
              value
              unit
            }
          }
        }
      }
    }
  }
`);
