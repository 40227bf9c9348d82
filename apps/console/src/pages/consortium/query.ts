import { graphql, type ResultField } from '../../api/graphql';
import { proposalFields } from '../../parts/approvals/decisions';
import { booksFields } from './books';

/**
 * A meeting with its agenda, the current counts, and the viewer's actions. The `standing` of an item has the attendance
 * and the quorum while voting is open. `byTellers` says that tellers count the votes in the room. An item has a
 * `reportId` while their count waits for a second person. A second call repeats a meeting that had no quorum.
 */
export const meetingDocument = graphql(
  `
    query Meeting($id: ID!, $firm: ID) {
      node(id: $id) {
        __typename
        ... on Meeting {
          id
          title
          startsAt
          endsAt
          byTellers
          canEndEarly
          isReadyToCount
          isCountedEarly
          isSecondCall
          isCalledAgain
          isCancelled
          minutes {
            path
          }
          proxies {
            enterprise {
              id
              name
            }
            proxy {
              id
              name
            }
          }
          items {
            id
            reportId
            signedList {
              path
            }
            motion {
              subject
              office
              part
              text
              purpose
              payee
              endsAt
              dueAt
              closesAt
              action {
                id
                title
              }
              enterprise {
                id
                name
              }
              person {
                id
                name
              }
              supplier {
                id
                name
              }
              asset {
                id
                title
              }
              purchase {
                id
                title
              }
              amount {
                amount
                currency
              }
              rules {
                rule
                subject
                clause
                value
              }
            }
            ballots {
              choice
              hasVoted
              enterprise {
                id
                name
              }
              proxy {
                id
              }
            }
            standing {
              electorate
              present
              quorum {
                clause
                votes
              }
            }
            result {
              outcome
              electorate
              present
              votesFor
              votesAgainst
              abstained
              quorum {
                clause
                value
                votes
              }
              majority {
                clause
                value
                votes
              }
            }
          }
          consortium {
            id
            title
            registrationNumber
            enterprise {
              name
            }
            books {
              ...BooksFields
            }
            capTable {
              enterprise {
                id
                name
              }
            }
            officers {
              office
            }
            rules {
              rule
              value
            }
            law {
              rule
              value
            }
            viewerActions(enterpriseId: $firm) {
              command
              refusal {
                code
              }
            }
          }
        }
      }
      proposals(aboutRecords: false) {
        ...ProposalFields
      }
    }
  `,
  [booksFields, proposalFields],
);

export type Meeting = Extract<ResultField<typeof meetingDocument, 'node'>, { __typename: 'Meeting' }>;
/** A meeting has a page only if the API also returns its consortium. */
export type MeetingWithConsortium = Meeting & { readonly consortium: NonNullable<Meeting['consortium']> };
export type Item = Meeting['items'][number];

/** Whether the count for a candidate is confirmed, and the result waits for the counts of other candidates. */
export const waitsForOthers = ({ standing, result, ballots }: Item): boolean =>
  !standing && !result && ballots.length > 0;

export type Result = NonNullable<Item['result']>;
