// Loads the comparisons of the review: goods and bills, officers' prices, and baselines.
import { graphql, type ResultField } from '../../api/graphql';
import { Withheld } from '../../api/withheld';
import type { MemberVisit } from '../../visit';

const document = graphql(`
  query ReviewComparisons($start: DateTime, $end: DateTime) {
    auditAccess {
      reviewComparisons(periodStartsAt: $start, periodEndsAt: $end) {
        isComplete
        markedCount
        members {
          member {
            name
          }
          isMarked
          overdue {
            amount
            currency
          }
          got {
            amount
            currency
          }
          billed {
            amount
            currency
          }
          unbilled {
            amount
            currency
          }
        }
        gaps {
          action {
            name
          }
          kind
          at
          mark
          memberCount
          got {
            amount
            currency
          }
          billed {
            amount
            currency
          }
          unbilled {
            amount
            currency
          }
          members {
            member {
              name
            }
            unbilled {
              amount
              currency
            }
          }
        }
        officerPrices {
          member {
            name
          }
          action {
            name
          }
          kind
          article
          quantity
          unit
          isMarked
          price {
            amount
            currency
          }
          othersPrice {
            amount
            currency
          }
          advantage {
            amount
            currency
          }
        }
        baselines {
          action {
            name
          }
          kind
          isMarked
          alone {
            amount
            currency
          }
          together {
            amount
            currency
          }
          saving {
            amount
            currency
          }
        }
      }
    }
  }
`);

export type Comparisons = NonNullable<ResultField<typeof document, 'auditAccess'>['reviewComparisons']>;

/** @throws Withheld if the viewer may not read the books */
export async function loadComparisons(
  visit: MemberVisit,
  period: Record<'start' | 'end', string | null>,
): Promise<Comparisons> {
  const { auditAccess } = await visit.query(document, period);
  if (!auditAccess?.reviewComparisons) throw new Withheld();
  return auditAccess.reviewComparisons;
}
