// Tells joint actions of the same title apart by their day.
import type { ResultOf } from 'gql.tada';
import { graphql } from '../../api/graphql';
import type { Visit } from '../../visit';

export const datedActionFields = graphql(`
  fragment DatedActionFields on JointAction {
    __typename
    id
    title
    ... on RecordedAction {
      day: happenedAt
    }
    ... on BulkPurchase {
      day: openedAt
    }
    ... on OrderRound {
      day: openedAt
    }
    ... on JointSale {
      day: openedAt
    }
    ... on Campaign {
      day: openedAt
    }
  }
`);

/** Machines and consortia last for years, so they have no day. */
export const writeActionDay = ({ format }: Visit, action: ResultOf<typeof datedActionFields>) =>
  'day' in action ? format.dayAndYear(action.day, 'short') : undefined;
