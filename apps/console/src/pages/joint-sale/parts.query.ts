import { graphql } from '../../api/graphql';

/** What each member promised and delivered. */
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
