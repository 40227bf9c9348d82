import { graphql, type ResultField } from '../../api/graphql';
import { proposalFields } from '../../parts/approvals/decisions';
import { earlierPaperFields } from '../../parts/corrections/earlier-paper';

/**
 * Queries a quality mark with its holders and applicants. `viewerActions` is what the viewer can do for the member
 * `firm`, and `actionsOnOthers` is what the viewer can do about other members. `standing` is the status of a holder's
 * licence. After an audit that speaks against a member, nobody decides before `decidableAt`, so that the member can
 * reply. `waiting` lists the changes of the mark that wait for approval.
 */
export const markDocument = graphql(
  `
    query Mark($id: ID!, $firm: ID, $after: String) {
      qualityMark(id: $id) {
        id
        title
        calledOffAt
        criteria {
          version
          requirements
          years
          evidence {
            ...EarlierPaperFields
          }
        }
        holders(first: 100, after: $after) {
          pageInfo {
            hasNextPage
            endCursor
          }
          nodes {
            code
            standing
            isWithdrawable
            enterprise {
              id
              name
            }
            application {
              isChecked
              products
            }
            licences {
              products
              endsAt
            }
            audits {
              id
              subject
              passed
              auditedAt
              isOpen
              auditedBy {
                id
              }
              evidence {
                ...EarlierPaperFields
              }
              findings
              decision
              decidableAt
              reply
            }
          }
        }
        actionsOnOthers: viewerActions {
          command
          refusal {
            code
          }
        }
        viewerActions(enterpriseId: $firm) {
          command
          refusal {
            code
          }
        }
      }
      proposals(aboutRecords: false) {
        ...ProposalFields
      }
      waiting: proposals(first: 20, statuses: [OPEN], kinds: [CHANGE], about: $id) {
        changes {
          field
          after {
            text
          }
        }
      }
    }
  `,
  [earlierPaperFields, proposalFields],
);

type QueriedMark = ResultField<typeof markDocument, 'qualityMark'>;
export type Holder = QueriedMark['holders']['nodes'][number];
export type WaitingChanges = ResultField<typeof markDocument, 'waiting'>;
/** A mark with the holders of all pages in one list. */
export type Mark = Omit<QueriedMark, 'holders'> & { readonly holders: readonly Holder[] };
