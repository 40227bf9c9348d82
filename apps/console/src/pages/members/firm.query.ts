import { graphql, type ResultField } from '../../api/graphql';

export const firmDocument = graphql(`
  query Firm($id: ID!) {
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
          newPhone
          newEmail
        }
      }
      owed {
        open {
          amount
          currency
        }
        overdue {
          amount
          currency
        }
      }
      results {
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
`);

export type Enterprise = ResultField<typeof firmDocument, 'enterprise'>;
