import { graphql } from '../../api/graphql';

export const purchaseDealFields = graphql(`
  fragment PurchaseDealFields on BulkPurchase {
    demandClosesAt
    commitmentsCloseAt
    item {
      name
      unit
    }
    award {
      supplier {
        name
      }
    }
    deal {
      price {
        amount
        currency
      }
      highest {
        amount
        currency
      }
      alone {
        amount
        currency
      }
      quantity {
        value
        unit
      }
      hasTax
    }
  }
`);

export const priceFields = graphql(`
  fragment PriceFields on GradePrice {
    grade
    unitPrice {
      amount
      currency
    }
  }
`);

export const saleDealFields = graphql(
  `
    fragment SaleDealFields on JointSale {
      promisesDueAt
      item {
        name
        unit
      }
      offers {
        deliveryDueAt
        buyer {
          name
        }
        prices {
          ...PriceFields
        }
      }
      gatePrices {
        isCorrectedAfterOffer
        prices {
          ...PriceFields
        }
      }
    }
  `,
  [priceFields],
);
