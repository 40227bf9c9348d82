import { graphql, type ResultField } from '../../api/graphql';

/** The running and coming bookings that the viewer may see. */
export const bookingsDocument = graphql(`
  query Bookings($id: ID!, $from: DateTime!, $after: String, $isMember: Boolean!) {
    sharedAsset(id: $id) {
      bookings(
        first: 100
        start: $from
        after: $after
        statuses: [REQUESTED, HELD, CONFIRMED, IN_USE, WAITLISTED, DISPLACED]
      ) {
        pageInfo {
          hasNextPage
          endCursor
        }
        nodes {
          id
          start
          end
          pieces
          status
          purpose
          cutOffAt
          graceEndsAt
          overdueAt
          releaseQuote @include(if: $isMember) {
            isLate
            fee {
              amount
              currency
            }
          }
          handOver {
            isAsBooked
          }
          enterprise {
            id
            name
          }
          expectedCharge {
            amount
            currency
          }
        }
      }
    }
  }
`);

export type Booking = ResultField<typeof bookingsDocument, 'sharedAsset'>['bookings']['nodes'][number];
