import type { ResultOf } from 'gql.tada';
import { graphql } from '../../api/graphql';
import { sheetFields } from '../../parts/approvals/approve-codes';

export const codesDocument = graphql(
  `
    query Codes($search: String, $after: String) {
      association {
        roles {
          role
          person {
            id
            name
          }
        }
      }
      enterprises(first: 100, after: $after, membership: MEMBER, search: $search, orderBy: NAME) {
        pageInfo {
          hasNextPage
          endCursor
        }
        nodes {
          name
          memberNumber
          mandates {
            end
            endedAt
            person {
              id
              name
              phone
            }
          }
        }
      }
      signInSheets {
        ...SheetFields
      }
      signInProgress {
        persons {
          id
        }
      }
      expiredSignInCodes {
        expiredAt
        persons {
          id
        }
      }
    }
  `,
  [sheetFields],
);

export type Data = ResultOf<typeof codesDocument>;
