// Queries the extras of a round and of earlier rounds. An extra is an article that an officer entered with its own
// price.
import type { ResultOf } from 'gql.tada';
import { graphql } from '../../../api/graphql';

const extraFields = graphql(`
  fragment RoundExtraFields on RoundExtra {
    code
    source
    basedOn
    name
    unit
    taxRate
    depositTaxRate
    received
    unitPrice {
      amount
      currency
    }
    deposit {
      amount
      currency
    }
    takers {
      quantity
      enterprise {
        id
        name
      }
    }
  }
`);
export type Extra = ResultOf<typeof extraFields>;

export const extrasDocument = graphql(
  `
    query RoundExtras($id: ID!) {
      orderRound(id: $id) {
        extras {
          ...RoundExtraFields
        }
        earlierExtras {
          ...RoundExtraFields
        }
      }
    }
  `,
  [extraFields],
);
