// Queries what goods were invoiced at, to compare a credit for returned goods with it.
import { graphql } from '../../api/graphql';

export const purchasePricesDocument = graphql(`
  query InvoicedPurchaseGoods($id: ID!) {
    bulkPurchase(id: $id) {
      currency
      deliveries {
        quantity {
          value
        }
        freeQuantity {
          value
        }
        inspection {
          accepted {
            value
          }
        }
      }
      invoices {
        voided
        awaitsApproval
        returned {
          quantity {
            value
          }
        }
        lines {
          kind
          amount {
            amount
          }
        }
      }
    }
  }
`);

export const roundPricesDocument = graphql(`
  query InvoicedRoundGoods($id: ID!, $credits: ID) {
    orderRound(id: $id) {
      currency
      invoiceDraft(credits: $credits) {
        lines {
          taxRate
          unitPrice {
            amount
          }
          article {
            code
            deposit {
              amount
            }
          }
        }
      }
    }
  }
`);
