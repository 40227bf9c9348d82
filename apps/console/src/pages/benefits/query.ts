import { graphql, type ResultField } from '../../api/graphql';
import { unlessWithheld } from '../../api/withheld';
import { savingFields } from '../../parts/results/calculation';
import { getStartOfDay } from '../../parts/results/months';
import { worthFields } from '../../parts/results/worth';
import type { MemberVisit } from '../../visit';

const memberDocument = graphql(
  `
    query Benefits($id: ID!) {
      enterprise(id: $id) {
        id
        name
        ...WorthFields
      }
    }
  `,
  [worthFields],
);

const actionsDocument = graphql(
  `
    query BenefitsByAction($id: ID!, $start: DateTime!, $end: DateTime!) {
      results(enterpriseId: $id, periodStartsAt: $start, periodEndsAt: $end) {
        byAction {
          kind
          action {
            __typename
            id
            title
            ... on RecordedAction {
              happenedAt
              kind
              stage
            }
            ... on JointSale {
              phase
            }
          }
          ...SavingFields
          uncompared {
            amount
            currency
          }
          account {
            billed {
              amount
              currency
            }
            earned {
              amount
              currency
            }
            paidOutside {
              amount
              currency
            }
            earnedOutside {
              amount
              currency
            }
            dividends {
              amount
              currency
            }
            unpaid {
              amount
              currency
            }
            writtenOff {
              amount
              currency
            }
          }
        }
      }
    }
  `,
  [savingFields],
);

export type ActionRow = ResultField<typeof actionsDocument, 'results'>['byAction'][number];
export type Benefits = NonNullable<Awaited<ReturnType<typeof loadBenefits>>>;

/** The longest period that the API answers for. */
const longestPeriodInYears = 20;

/** Loads a member's figures since it joined. Returns undefined if the viewer may not see them. */
export async function loadBenefits(visit: MemberVisit, id: string) {
  const { enterprise } = await visit.query(memberDocument, { id });
  const total = unlessWithheld(() => enterprise?.results);
  if (!enterprise || !total) return undefined;
  const end = getStartOfDay(visit, visit.format.now).add({ days: 1 });
  const period = {
    start: end.subtract({ years: longestPeriodInYears }).toInstant().toString(),
    end: end.toInstant().toString(),
  };
  const { results } = await visit.query(actionsDocument, { id, ...period });
  return { enterprise, total, stakes: enterprise.stakes ?? [], byAction: results?.byAction ?? [] };
}
