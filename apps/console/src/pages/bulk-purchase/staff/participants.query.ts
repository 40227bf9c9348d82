import { loadAll } from '../../../api/all';
import { graphql } from '../../../api/graphql';
import type { MemberVisit } from '../../../visit';

const participantsDocument = graphql(`
  query Participants($id: ID!, $after: String, $orderBy: MemberOrder) {
    bulkPurchase(id: $id) {
      participants(first: 100, after: $after, orderBy: $orderBy) {
        pageInfo {
          hasNextPage
          endCursor
        }
        nodes {
          response
          declineReason
          enterprise {
            id
            name
          }
          isHandedOut
          isTakenOut
          demand {
            termsVersion
            flexibleMaximum {
              value
              unit
            }
            maximumUnitPrice {
              amount
              currency
            }
            quantity {
              value
              unit
            }
          }
          commitment {
            status
            maximumLandedUnitPrice {
              amount
              currency
            }
            quantity {
              value
              unit
            }
          }
          returnedQuantity {
            value
            unit
          }
          acceptedQuantity {
            value
            unit
          }
          prepayment {
            settled
            amount {
              amount
              currency
            }
          }
          allocations {
            settled
            amount {
              amount
              currency
            }
          }
          debt {
            open {
              amount
              currency
            }
            writtenOff {
              amount
              currency
            }
          }
        }
      }
    }
  }
`);

/**
 * Loads all members that were invited to a purchase. A member's `demand` is its request, which binds nobody, and its
 * `commitment` is its order. An allocation is a member's part of the costs.
 */
export const loadParticipants = (visit: MemberVisit, id: string, orderBy: 'NAME' | null) =>
  loadAll(
    async (after) => (await visit.query(participantsDocument, { id, after, orderBy })).bulkPurchase?.participants,
  );

const takersDocument = graphql(`
  query PurchaseTakers($id: ID!, $after: String) {
    bulkPurchase(id: $id) {
      participants(first: 100, after: $after, orderBy: NAME) {
        pageInfo {
          hasNextPage
          endCursor
        }
        nodes {
          enterprise {
            id
            name
          }
          acceptedQuantity {
            value
            unit
          }
        }
      }
    }
  }
`);

/** Loads only the participants' names and what they got. */
export const loadTakers = (visit: MemberVisit, id: string) =>
  loadAll(async (after) => (await visit.query(takersDocument, { id, after })).bulkPurchase?.participants);
