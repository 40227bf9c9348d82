// What the page of one dispute loads.
import type { ResultOf } from 'gql.tada';
import { graphql, type ResultField } from '../../../api/graphql';
import { proposalFields } from '../../../parts/approvals/decisions';
import { refusalFields } from '../../../api/refusal.query';

const disputeFields = graphql(`
  fragment DisputeFields on Dispute {
    id
    status
    reason
    endsAt
    amount {
      amount
      currency
    }
    subject {
      id
    }
    enterprise {
      id
      name
    }
    action {
      title
    }
    mediators {
      id
    }
    statements {
      saidAt
      statement
      saidBy {
        name
      }
      evidence {
        path
      }
    }
    outcomes {
      id
      status
      excused
      grounds
      amount {
        amount
        currency
      }
      proposedBy {
        id
        name
      }
      decidedBy {
        id
      }
    }
    viewerActions {
      command
      refusal {
        code
      }
    }
  }
`);

/**
 * A dispute by its id, or a line with the disputes about it. A line is what a member can dispute, such as a charge, a
 * booking or a sale. `lineActions` says whether the member can dispute it now, or why not.
 */
export const disputeDocument = graphql(
  `
    query Dispute($id: ID!, $firm: ID!, $isLine: Boolean!) {
      node(id: $id) {
        __typename
        ... on Dispute {
          ...DisputeFields
        }
        ... on AccountItem {
          id
          kind
          namedDebt {
            amount {
              amount
              currency
            }
          }
          invoiceNumber
          booking {
            start
            end
            fee {
              cause
              charge {
                id
              }
            }
          }
          action {
            title
            ... on SharedAsset {
              timeZone
            }
          }
          purpose
          lastDispute {
            ...DisputeFields
          }
        }
        ... on Booking {
          start
          asset {
            title
            disputes {
              ...DisputeFields
            }
          }
        }
        ... on JointSale {
          title
          disputes {
            ...DisputeFields
          }
        }
      }
      lineActions(id: $id, enterpriseId: $firm) @include(if: $isLine) {
        command
        refusal {
          ...RefusalFields
        }
      }
      proposals(aboutRecords: false) {
        ...ProposalFields
      }
    }
  `,
  [disputeFields, proposalFields, refusalFields],
);

export type Dispute = ResultOf<typeof disputeFields>;
export type DisputeOrLine = ResultField<typeof disputeDocument, 'node'>;
