import { graphql, type ResultField } from '../../api/graphql';
import { owedFields } from '../../parts/money/owed';

/**
 * The data for a member's page. A mandate lets a person act for the member. `original` is set if this entry is a
 * duplicate that was joined to another one. The units of recent joint sales show whether the association sells
 * harvests, in which case the page also shows the member's plots.
 */
export const firmDocument = graphql(
  `
    query Firm($id: ID!, $start: DateTime) {
      association {
        roles {
          person {
            id
            name
          }
        }
      }
      jointSales(last: 20) {
        nodes {
          item {
            unit
          }
        }
      }
      enterprise(id: $id) {
        id
        name
        village
        memberNumber
        membership
        sector
        size
        kind
        cluster {
          id
        }
        original {
          id
        }
        plots {
          plot
          latitude
          longitude
        }
        mandates {
          id
          end
          endedAt
          given
          person {
            id
            name
            phone
            otherPhones
            sex
            yearOfBirth
            email
            newName
            newPhone
            newEmail
          }
        }
        owed {
          ...OwedFields
        }
        results(start: $start) {
          saved {
            amount
            currency
          }
          softSaved {
            amount
            currency
          }
        }
      }
    }
  `,
  [owedFields],
);

export type Enterprise = ResultField<typeof firmDocument, 'enterprise'>;
