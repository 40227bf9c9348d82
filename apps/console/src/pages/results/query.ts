import type { VariablesOf } from 'gql.tada';
import { graphql, type ResultField } from '../../api/graphql';
import { figureFields, headlineFields } from '../../parts/results/headline';

export const choicesDocument = graphql(`
  query ResultChoices {
    association {
      foundedAt
    }
    clusters(first: 100) {
      nodes {
        id
        name
      }
    }
  }
`);

export const resultsDocument = graphql(
  `
    query Results($start: DateTime!, $end: DateTime!, $clusterId: ID, $kind: JointActionKind) {
      results(periodStartsAt: $start, periodEndsAt: $end, clusterId: $clusterId, kind: $kind) {
        ...HeadlineFields
        uncounted: total {
          softSaved {
            amount
            currency
          }
          reportedSales {
            amount
            currency
          }
        }
        byAction {
          kind
          action {
            __typename
            id
            title
          }
          ...ThreeFigures
          membersSaved {
            amount
            currency
          }
          borneByAssociation {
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
          saved {
            amount
            currency
          }
        }
      }
    }
  `,
  [headlineFields, figureFields],
);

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
