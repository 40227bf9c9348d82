import { graphql, type ResultField } from '../../../api/graphql';
import { unlessWithheld } from '../../../api/withheld';
import type { MemberVisit } from '../../../visit';
import { refusalFields } from '../../../api/refusal.query';
import { articleFields, termsFields } from '../fields.query';
import type { StaffRound } from './query';

const document = graphql(
  `
    query NewerPricesOfRound($id: ID!) {
      orderRound(id: $id) {
        awaitedAnswers {
          basketCount
        }
        terms {
          ...SupplyTermsFields
        }
        agreement {
          versions {
            status
          }
        }
        newerPrices {
          version
          dearer
          cheaper
          added
          removed
          changed
          changedBasketCount
          askedBasketCount
          terms {
            ...SupplyTermsFields
          }
          freightNotPassedOn {
            amount
            currency
          }
          refusal {
            ...RefusalFields
          }
          orderedArticles {
            outcome
            basketCount
            before {
              ...ArticleFields
            }
            after {
              ...ArticleFields
            }
          }
        }
      }
    }
  `,
  [articleFields, termsFields, refusalFields],
);

export type NewerPrices = NonNullable<ResultField<typeof document, 'orderRound'>['newerPrices']>;
export type RoundPrices = Awaited<ReturnType<typeof loadRoundPrices>>;

/**
 * Loads the newer approved prices of the agreement, to which a round could switch. Returns undefined once the round's
 * prices are final. In the result, `awaitedAnswers` counts the members that have yet to accept higher prices, and
 * `isProposed` says whether a version of the agreement waits for approval.
 */
export async function loadRoundPrices({ query }: MemberVisit, { id, phase }: StaffRound) {
  if (phase !== 'OPEN' && phase !== 'CLOSED') return undefined;
  const round = (await query(document, { id })).orderRound;
  if (!round) return undefined;
  return {
    terms: round.terms,
    newer: unlessWithheld(() => round.newerPrices),
    awaitedAnswers: unlessWithheld(() => round.awaitedAnswers?.basketCount) ?? 0,
    isProposed: unlessWithheld(() => round.agreement?.versions.some(({ status }) => status === 'PROPOSED')),
  };
}
