import type { ResultOf } from 'gql.tada';
import { graphql } from '../../api/graphql';
import { purchaseDealFields, saleDealFields } from '../deals/deal.query';
import { fairDealFields } from '../deals/fair';

/** A proposal with what it is about. */
export const proposalTaskFields = graphql(`
  fragment ProposalTaskFields on Proposal {
    kind
    member: enterprise {
      name
    }
    supplier {
      name
    }
    terms {
      field
      value
    }
    subject {
      __typename
      id
      ... on SharedAsset {
        title
      }
      ... on Campaign {
        title
      }
      ... on Consortium {
        title
      }
    }
    purchase {
      __typename
      id
      title
      book {
        title
      }
    }
    round {
      __typename
      id
      title
      book {
        title
      }
    }
    sale {
      __typename
      id
      title
      book {
        title
      }
    }
    consortium {
      __typename
      id
      title
    }
    campaign {
      __typename
      id
      title
      book {
        title
      }
    }
    asset {
      __typename
      id
      title
      retiredAt
      book {
        title
      }
    }
    recordedAction {
      __typename
      id
      title
      phase
      splitBy
    }
    mark {
      __typename
      id
      title
    }
  }
`);

/** A task with what its title names. */
export const toDoFields = graphql(
  `
    fragment ToDoFields on ToDo {
      command
      dueAt
      isPayout
      dismissalId
      book {
        id
        title
      }
      enterprise {
        id
        name
      }
      subject {
        __typename
        id
        ... on BulkPurchase {
          ...PurchaseDealFields
          title
          book {
            title
          }
        }
        ... on OrderRound {
          supplier {
            name
          }
          title
          book {
            title
          }
        }
        ... on Booking {
          asset {
            id
            title
          }
        }
        ... on JointSale {
          ...SaleDealFields
          title
          book {
            title
          }
        }
        ... on Meeting {
          title
        }
        ... on SharedAsset {
          fundings {
            target {
              amount
              currency
            }
          }
          title
          book {
            title
          }
        }
        ... on Consortium {
          fundings {
            target {
              amount
              currency
            }
          }
          title
        }
        ... on RecordedAction {
          title
        }
        ... on QualityMark {
          title
        }
        ... on Campaign {
          ...FairDealFields
          book {
            title
          }
        }
        ... on SupplyAgreement {
          code
        }
        ... on Cluster {
          name
        }
        ... on AccountItem {
          open {
            amount
            currency
          }
          purpose
          isOutlay
          paymentNotice {
            status
          }
          invoiceNumber
          book {
            id
            title
          }
          batch {
            id
          }
          party {
            __typename
            id
            name
          }
          action {
            title
            ... on SharedAsset {
              timeZone
            }
          }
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
        }
        ... on Dispute {
          action {
            title
          }
        }
        ...ProposalTaskFields
      }
    }
  `,
  [proposalTaskFields, purchaseDealFields, saleDealFields, fairDealFields],
);

/** A task that waits for somebody, as the API returns it. */
export type Waiting = ResultOf<typeof toDoFields>;
