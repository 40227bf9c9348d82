import type { ResultOf } from 'gql.tada';
import { graphql } from '../../api/graphql';

const useFields = graphql(`
  fragment UseFields on Booking {
    id
    start
    end
    pieces
    enteredAt
    isConfirmedByLogbook
    enterprise {
      id
      name
    }
    handOver {
      at
      reading
      isAsBooked
    }
    return {
      at
      reading
    }
    excused {
      at
    }
    dispute {
      reason
      upheldAt
      answer
    }
    bill {
      amount {
        amount
        currency
      }
      tax {
        amount
        currency
      }
      replaced {
        amount
        currency
      }
    }
  }
`);

/** The API lists bookings by their start, so a page of the latest ones is read from the end. */
export const usesDocument = graphql(
  `
    query PastUses($id: ID!, $last: Int!, $before: String) {
      sharedAsset(id: $id) {
        bookings(last: $last, before: $before, statuses: [RETURNED, BILLED]) {
          pageInfo {
            hasPreviousPage
            startCursor
          }
          nodes {
            ...UseFields
          }
        }
      }
    }
  `,
  [useFields],
);

export const disputedUsesDocument = graphql(
  `
    query DisputedUses($id: ID!) {
      sharedAsset(id: $id) {
        disputedUses {
          ...UseFields
        }
      }
    }
  `,
  [useFields],
);

export type Use = ResultOf<typeof useFields>;
