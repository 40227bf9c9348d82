import type { ResultOf } from 'gql.tada';
import { graphql } from '../../api/graphql';

export const actionsDocument = graphql(`
  query ActionResults($after: String) {
    jointActions(first: 20, after: $after) {
      pageInfo {
        hasNextPage
        endCursor
      }
      nodes {
        __typename
        id
        title
        savings {
          basis
          class
          realised {
            baselineCost {
              amount
              currency
            }
            jointCost {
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
  }
`);

/** The figures of a month are those of everything until its end. */
export const figuresDocument = graphql(`
  query Results($start: DateTime!, $end: DateTime!) {
    figuresByMonth(start: $start, end: $end) {
      asOf
      savings {
        basis
        class
        realised {
          saving {
            amount
            currency
          }
        }
      }
      participation {
        funnel {
          committed {
            k
          }
        }
        obligations {
          k
          n
        }
      }
    }
    participation {
      funnel {
        invited
        responded {
          k
        }
        committed {
          k
        }
        fulfilled {
          k
        }
      }
      obligations {
        k
        n
      }
      members {
        paymentsOnTime {
          k
          n
        }
      }
    }
    clusters(first: 100) {
      nodes {
        id
        name
      }
    }
  }
`);

export type Figures = ResultOf<typeof figuresDocument>;
export type Month = NonNullable<Figures['figuresByMonth']>[number];
