import { graphql, type ResultField } from '../../api/graphql';

export const ownershipDocument = graphql(`
  query Ownership($id: ID!) {
    sharedAsset(id: $id) {
      kind
      owner {
        kind
        name
        enterprise {
          id
          name
        }
      }
      acquisition {
        acquiredAt
        lifeYears
        isAlreadyOwned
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
        donated {
          amount
          currency
        }
      }
      sale {
        salePrice {
          amount
          currency
        }
        buyer {
          id
          name
        }
      }
      shareCapital {
        shares
        capPercent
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
