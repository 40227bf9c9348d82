import type { VariablesOf } from 'gql.tada';
import { graphql, type ResultField } from '../../api/graphql';
import { savingFields } from '../../parts/results/calculation';
import { figureFields, headlineFields } from '../../parts/results/headline';

/** Queries what the filters of the results page need. */
export const choicesDocument = graphql(`
  query ResultChoices {
    association {
      foundedAt
      resultsStartAt
    }
    clusters(first: 100) {
      nodes {
        id
        name
      }
    }
  }
`);

/**
 * Queries the results of a period. `unproven` has the sales that members reported after campaigns, which count in no
 * saving. Of a member's `n` commitments, `k` were `kept`.
 */
export const resultsDocument = graphql(
  `
    query Results($start: DateTime!, $end: DateTime!, $clusterId: ID, $kind: JointActionKind) {
      results(periodStartsAt: $start, periodEndsAt: $end, clusterId: $clusterId, kind: $kind) {
        ...HeadlineFields
        savingBacking {
          officersWord {
            amount
            currency
          }
        }
        unproven: total {
          reportedSales {
            amount
            currency
          }
        }
        runningCosts {
          amount
          currency
        }
        recorded {
          actions
          ...ThreeFigures
        }
        byKind {
          kind
          ...ThreeFigures
        }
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
          ...ThreeFigures
          ...SavingFields
          borneByAssociation {
            amount
            currency
          }
          uncounted {
            amount
            currency
          }
          account {
            unpaid {
              amount
              currency
            }
          }
        }
        byMember {
          enterprise {
            id
            name
          }
          actions
          kept {
            k
            n
          }
          softSaved {
            amount
            currency
          }
          saved {
            amount
            currency
          }
        }
      }
    }
  `,
  [headlineFields, figureFields, savingFields],
);

/** Queries only the totals, for the earlier period with which the results are compared. */
export const totalDocument = graphql(
  `
    query ResultsBefore($start: DateTime!, $end: DateTime!, $clusterId: ID, $kind: JointActionKind) {
      results(periodStartsAt: $start, periodEndsAt: $end, clusterId: $clusterId, kind: $kind) {
        total {
          ...ThreeFigures
        }
      }
    }
  `,
  [figureFields],
);

/** The period, the cluster and the kind whose results are shown. */
export type Selection = VariablesOf<typeof resultsDocument>;
export type Results = ResultField<typeof resultsDocument, 'results'>;
export type Clusters = ResultField<typeof choicesDocument, 'clusters'>['nodes'];
