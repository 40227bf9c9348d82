// The queries for the pages that list the commitments behind a figure such as "15 of 16 kept": one for a period, and
// one for a member. In that example, `kept.k` is 15 and `kept.n` is 16.
import type { ResultOf } from 'gql.tada';
import { graphql } from '../../api/graphql';

const commitmentFields = graphql(`
  fragment CommitmentFields on CountedCommitment {
    kind
    dueAt
    result
    value {
      amount
      currency
    }
    enterprise {
      id
      name
    }
    action {
      __typename
      id
      title
    }
  }
`);

export type Commitment = ResultOf<typeof commitmentFields>;

export const periodDocument = graphql(
  `
    query CommitmentsOfPeriod(
      $start: DateTime
      $end: DateTime
      $cluster: ID
      $kind: JointActionKind
      $action: ID
      $member: ID
      $first: Int!
    ) {
      results(
        periodStartsAt: $start
        periodEndsAt: $end
        clusterId: $cluster
        kind: $kind
        actionId: $action
        enterpriseId: $member
      ) {
        periodStartsAt
        periodEndsAt
        total {
          kept {
            k
            n
          }
        }
        commitments(first: $first) {
          ...CommitmentFields
        }
      }
    }
  `,
  [commitmentFields],
);

export const memberDocument = graphql(
  `
    query CommitmentsOfMember($id: ID!, $first: Int!) {
      enterprise(id: $id) {
        name
        record {
          kept {
            k
            n
          }
        }
        commitments(first: $first) {
          ...CommitmentFields
        }
      }
    }
  `,
  [commitmentFields],
);
