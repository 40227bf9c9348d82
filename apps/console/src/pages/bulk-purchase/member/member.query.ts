import type { ResultOf } from 'gql.tada';
import { graphql } from '../../../api/graphql';
import type { Quantity } from '../../../texts/formatter';
import type { Firm } from '../../../visit';
import { proposalFields } from '../../../parts/approvals/decisions';
import { purchaseDealFields } from '../../../parts/deals/deal.query';

/** A purchase with one member's part, and the price for the member. */
export const memberDocument = graphql(
  `
    query MyPurchase($id: ID!, $firm: ID!, $quantity: Decimal) {
      association {
        rules {
          paymentDueDays
        }
      }
      bulkPurchase(id: $id) {
        id
        title
        phase
        endReason
        termsVersion
        answersCountFrom
        currency
        salesTax
        ...PurchaseDealFields
        knownPrice {
          maximumQuantity {
            value
          }
        }
        deliveryAt
        collection
        baselines {
          status
          basis
        }
        progress
        item {
          name
          unit
          unitDecimals
        }
        packSize
        terms {
          taxRate
          freightTaxRate
          prepayment {
            share
            dueAt
            waivedForGoodRecord
          }
        }
        threshold {
          quantity {
            value
            unit
          }
          members
        }
        part(enterpriseId: $firm) {
          response
          isHandedOut
          demand {
            termsVersion
            flexibleMaximum {
              value
              unit
            }
            maximumUnitPrice {
              amount
              currency
            }
            quantity {
              value
              unit
            }
          }
          commitment {
            status
            counts
            maximumLandedUnitPrice {
              amount
              currency
            }
            quantity {
              value
              unit
            }
          }
          prepayment {
            settled
            dueAt

            amount {
              amount
              currency
            }
          }
          debt {
            open {
              amount
              currency
            }
          }
          returnedQuantity {
            value
            unit
          }
          acceptedQuantity {
            value
            unit
          }
          allocations {
            settled
            dueAt
            charge {
              id
              dueAt
              extendedDueAt
              debt {
                bills {
                  id
                  amount {
                    amount
                    currency
                  }
                }
              }
              furtherParts {
                dueAt
                extendedDueAt
                open {
                  amount
                  currency
                }
              }
              open {
                amount
                currency
              }
            }
            amount {
              amount
              currency
            }
          }
        }
        viewerActions(enterpriseId: $firm) {
          command
          refusal {
            code
          }
        }
      }
      whatWillIPay(purchaseId: $id, enterpriseId: $firm, quantity: $quantity) {
        quantity {
          value
          unit
        }
        present {
          total {
            amount
            currency
          }
        }
        net {
          amount
        }
        tax {
          amount
        }
        highest {
          unitPrice {
            amount
            currency
          }
        }
        alone {
          total {
            amount
            currency
          }
        }
        prepayment {
          dueAt
          amount {
            amount
            currency
          }
          allowance {
            amount
            currency
          }
        }
        atNextTier {
          from {
            value
            unit
          }
          unitPrice {
            amount
            currency
          }
        }
      }
      proposals(aboutRecords: false) {
        ...ProposalFields
      }
    }
  `,
  [proposalFields, purchaseDealFields],
);

type Data = ResultOf<typeof memberDocument>;
export type MyPurchase = NonNullable<Data['bulkPurchase']>;
type Quote = Data['whatWillIPay'];

/** The data that each component of a member's page gets as its props. */
export interface Parts {
  /** The member that the page is for. The visitor acts for it. */
  readonly firm: Firm;
  readonly purchase: MyPurchase;
  /**
   * The quantity in the field: typed, or from the member's last answer. Undefined if there is none, or if the text is
   * no quantity.
   */
  readonly quantity: Quantity | undefined;
  /** The price of that quantity. */
  readonly quote: Quote;
  /** Why the quantity has no price. */
  readonly problem: string | undefined;
  readonly rules: NonNullable<Data['association']>['rules'] | undefined;
}
