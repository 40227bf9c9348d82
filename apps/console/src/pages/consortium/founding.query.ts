import type { ResultOf } from 'gql.tada';
import { graphql } from '../../api/graphql';
import { dueFields } from '../../parts/tasks/due';

export const foundingFields = graphql(
  `
    fragment FoundingFields on Consortium {
      id
      title
      phase
      currency
      exchange {
        currency
        rate
        source
      }
      statutesVersion
      registrationDueAt
      ...DueFields
      latestMeetings: meetings(first: 5) {
        nodes {
          id
          title
          isCancelled
          items {
            motion {
              subject
              enterprise {
                id
              }
            }
            result {
              outcome
            }
          }
        }
      }
      signatures {
        shares
        isAgreed
        isOutdated
        seller {
          id
        }
        enterprise {
          id
          name
        }
      }
      rules {
        rule
        subject
        value
        clause
      }
      law {
        rule
        value
        clause
      }
      viewerActions(enterpriseId: $firm) {
        command
        refusal {
          code
        }
      }
    }
  `,
  [dueFields],
);

export type Founding = ResultOf<typeof foundingFields>;
