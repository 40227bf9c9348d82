import { graphql, type ResultField } from '../../api/graphql';

export const ownershipDocument = graphql(`
  query Ownership($id: ID!) {
    sharedAsset(id: $id) {
      owner {
        kind
        name
        enterprise {
          name
        }
      }
      acquisition {
        acquiredAt
        lifeYears
        supplier {
          id
          name
        }
        price {
          amount
          currency
        }
        salvage {
          amount
          currency
        }
        granted {
          amount
          currency
        }
      }
      shareCapital {
        shares
        issued
      }
      shares {
        shares
        enterprise {
          id
          name
        }
      }
    }
  }
`);

export type Ownership = ResultField<typeof ownershipDocument, 'sharedAsset'>;
export type Acquisition = NonNullable<Ownership['acquisition']>;
