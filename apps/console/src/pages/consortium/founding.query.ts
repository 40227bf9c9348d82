import type { ResultOf } from 'gql.tada';
import { graphql } from '../../api/graphql';
import { dueFields } from '../../parts/tasks/due';

/**
 * The data about the founding of a consortium and about later admissions. `rules` are the statutes, and `law` applies
 * where they have no rule. `exchange` is set if the statutes name amounts in a foreign currency. A signature has a
 * `seller` if the signer buys that member's shares, and `isAgreed` says whether the seller has agreed.
 */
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
