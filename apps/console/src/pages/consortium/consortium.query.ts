import { graphql, type ResultField } from '../../api/graphql';
import { proposalFields } from '../../parts/approvals/decisions';
import { fundingFields } from '../../parts/funding/query';
import { rejectedPaperFields } from '../../parts/approvals/rejected-papers';
import { booksFields } from './books';
import { foundingFields } from './founding.query';
import { guaranteeFields } from './guarantees';
import { resultFields } from './results';
import { spendingFields } from './spending';

// Everything that the page of a consortium shows. The `capTable` lists the shareholders with their numbers of shares.
// `$firm` is the enterprise that the viewer acts for. Only the fragment `FoundingFields` uses that variable.
export const consortiumDocument = graphql(
  `
    query Consortium($id: ID!, $firm: ID) {
      consortium(id: $id) {
        id
        title
        phase
        shares
        accounts {
          perShare {
            amount
            currency
          }
        }
        officers {
          office
          person {
            id
            name
          }
        }
        registrationNumber
        relations {
          outsiders
          enterprise {
            id
          }
          related {
            id
            name
          }
        }
        guarantees {
          ...GuaranteeFields
        }
        repaidGuarantees {
          ...GuaranteeFields
        }
        withdrawableDecisions {
          id
          subject
          purpose
          payee
          supplier {
            name
          }
          amount {
            amount
            currency
          }
        }
        correctableShares {
          enterprise {
            id
          }
        }
        capTable {
          shares
          enterprise {
            id
            name
          }
        }
        meetings(first: 50) {
          nodes {
            id
            title
            startsAt
            isCancelled
            items {
              reportId
            }
          }
        }
        books {
          ...BooksFields
        }
        fundings {
          ...FundingFields
        }
        years {
          ...ConsortiumResultFields
        }
        spending {
          ...SpendingFields
        }
        ...FoundingFields
        ...RejectedPapers
      }
      proposals(aboutRecords: false) {
        ...ProposalFields
      }
    }
  `,
  [
    booksFields,
    fundingFields,
    foundingFields,
    guaranteeFields,
    proposalFields,
    rejectedPaperFields,
    resultFields,
    spendingFields,
  ],
);

export type Consortium = ResultField<typeof consortiumDocument, 'consortium'>;

export interface SectionProps {
  readonly of: Consortium;
}
