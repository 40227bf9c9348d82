import { graphql, type ResultField } from '../../api/graphql';

export const runsDocument = graphql(`
  query JointRuns($id: ID!, $first: Int!, $after: String) {
    sharedAsset(id: $id) {
      runs(first: $first, after: $after) {
        pageInfo {
          hasNextPage
          endCursor
        }
        nodes {
          id
          title
          start
          end
          status
          joiningEndsAt
          cost {
            amount
            currency
          }
          capacity {
            value
            unit
          }
          sharing
          minimum {
            value
            unit
          }
          joined {
            value
            unit
          }
          estimatedCost {
            amount
            currency
          }
          supplier {
            id
            name
          }
          parts {
            share {
              attended
            }
            enterprise {
              id
              name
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

export type Run = ResultField<typeof runsDocument, 'sharedAsset'>['runs']['nodes'][number];
