import type { ResultOf } from 'gql.tada';
import { graphql, type ResultRow } from '../../../api/graphql';

const roundFields = graphql(`
  fragment PickupRoundFields on OrderRound {
    id
    title
    orderedAt
    deliveryAt
    receivedAt
    pickUp
    places {
      name
    }
    supplier {
      name
    }
  }
`);
export type PickupRound = ResultOf<typeof roundFields>;

export const dayDocument = graphql(
  `
    query PickupDay($at: DateTime) {
      pickupDay(at: $at) {
        at
        rounds {
          ...PickupRoundFields
        }
        otherRounds {
          ...PickupRoundFields
        }
      }
    }
  `,
  [roundFields],
);

export const sheetDocument = graphql(`
  query PickupSheet($roundIds: [ID!]!, $place: String, $after: String) {
    pickupSheet(first: 100, after: $after, roundIds: $roundIds, place: $place) {
      totalCount
      pageInfo {
        hasNextPage
        endCursor
      }
      nodes {
        enterprise {
          name
        }
        baskets {
          round {
            id
          }
          place {
            name
          }
          lines {
            quantity
            taken
            article {
              name
              unit
            }
          }
        }
      }
    }
  }
`);
export type Pickup = ResultRow<typeof sheetDocument, 'pickupSheet'>;
