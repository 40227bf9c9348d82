// Queries how the members have answered a round. An answer is a member's basket, which can also be empty. `paperWaits`
// means that a basket from paper waits for approval. `waived` is the amount that a member need not pay ahead.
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
          mostToPay @skip(if: $isOrdered) {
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

interface AnswerOptions {
  readonly status?: 'NO_ANSWER' | null;
  readonly orderBy?: 'NAME' | null;
}

/**
 * Loads the answers of the members that have answered a round. With the status `NO_ANSWER`, it loads the members that
 * have not answered.
 */
export const loadAnswers = (
  { query }: MemberVisit,
  { id, orderedAt }: Pick<StaffRound, 'id' | 'orderedAt'>,
  { status = null, orderBy = null }: AnswerOptions = {},
) =>
  loadAll(
    async (after) =>
      (await query(answersDocument, { id, after, status, orderBy, isOrdered: orderedAt !== null })).orderRound?.baskets,
  );
