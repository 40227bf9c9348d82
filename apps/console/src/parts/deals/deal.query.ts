// The fields from which deal.ts words what a purchase or a sale offers to members.
import { graphql } from '../../api/graphql';

/**
 * A purchase's `deal` has the expected unit `price`, the `highest` one that members agree to, and the price `alone`.
 */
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
      aloneQuantity {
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

/** `gatePrices` are what traders pay a member that sells alone, at the farm gate. */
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
