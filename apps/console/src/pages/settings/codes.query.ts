// Queries what the page of sign-in codes needs. The officers and the members' delegates (`mandates`) can get a code. A
// sheet is one request for codes. `signInProgress` lists the people who have signed in with a code.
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
      enterprises(
        first: 100
        after: $after
        membership: MEMBER
        search: $search
        searchesNumbers: true
        orderBy: NAME
      ) {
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
