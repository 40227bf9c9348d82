import { graphql, type ResultField } from '../../api/graphql';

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

export const resultsDocument = graphql(`
  query Results($start: DateTime!, $end: DateTime!, $clusterId: ID) {
    results(start: $start, end: $end, clusterId: $clusterId) {
      months {
        endsAt
        tookPart
        kept {
          k
          n
        }
      }
      hardShare
      savings {
        basis
        class
        members
        rate
        saving {
          amount
          currency
        }
        byMonth {
          amount
        }
        byAction {
          action {
            __typename
            id
            title
          }
          members
          rate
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
        byMember {
          enterprise {
            id
            name
          }
          rate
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
      tookPart {
        k
        n
      }
      inactive {
        enterprise {
          id
          name
        }
        invited
        responded
      }
      funnel {
        invited
      }
      declined {
        reason
        count
      }
      kept {
        k
        n
      }
      keptByKind {
        kind
        kept {
          k
          n
        }
      }
    }
  }
`);

export type Results = ResultField<typeof resultsDocument, 'results'>;
export type Savings = Results['savings'][number];
export type Clusters = ResultField<typeof choicesDocument, 'clusters'>['nodes'];
