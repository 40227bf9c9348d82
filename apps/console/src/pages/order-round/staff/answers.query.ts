import { loadAll } from '../../../api/all';
import { graphql } from '../../../api/graphql';
import type { MemberVisit } from '../../../visit';
import type { StaffRound } from './query';

const answersDocument = graphql(`
  query RoundAnswers($id: ID!, $after: String, $status: BasketStatus, $orderBy: MemberOrder, $isOrdered: Boolean!) {
    orderRound(id: $id) {
      baskets(first: 100, after: $after, status: $status, orderBy: $orderBy) {
        pageInfo {
          hasNextPage
          endCursor
        }
        nodes {
          status
          paperWaits
          priceChanges {
            awaitsAnswer
          }
          isPaidAhead
          waived {
            amount
          }
          leftOutReason
          place {
            placeId
            name
          }
          removedPlace
          enterprise {
            id
            name
          }
          goods {
            amount
            currency
          }
          limitWithTax @skip(if: $isOrdered) {
            amount
            currency
          }
          bill {
            total {
              amount
              currency
            }
          }
        }
      }
    }
  }
`);

/** The members that have answered, or those that have not. */
export const loadAnswers = (
  { query }: MemberVisit,
  { id, orderedAt }: Pick<StaffRound, 'id' | 'orderedAt'>,
  status: 'NO_ANSWER' | null = null,
  orderBy: 'NAME' | null = null,
) =>
  loadAll(
    async (after) =>
      (await query(answersDocument, { id, after, status, orderBy, isOrdered: orderedAt !== null })).orderRound?.baskets,
  );
