import { graphql, type ResultField } from '../../api/graphql';
import { balanceFields } from '../../parts/money/balance';
import { proposalFields } from '../../parts/approvals/decisions';
import { fundingFields } from '../../parts/funding/query';
import { rejectedPaperFields } from '../../parts/approvals/rejected-papers';
import { foundingFields } from './founding';

// The book of a consortium has the same id as the consortium. `$firm` is used in `FoundingFields`.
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
        fundings {
          ...FundingFields
        }
        ...FoundingFields
        ...RejectedPapers
      }
      bookSummary(book: $id) {
        ...BalanceFields
      }
      proposals {
        ...ProposalFields
      }
    }
  `,
  [balanceFields, fundingFields, foundingFields, proposalFields, rejectedPaperFields],
);

export type Consortium = ResultField<typeof consortiumDocument, 'consortium'>;
