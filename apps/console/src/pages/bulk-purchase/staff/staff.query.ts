import { graphql } from '../../../api/graphql';
import { dueFields } from '../../../parts/tasks/due';
import { proposalFields } from '../../../parts/approvals/decisions';
import { rejectedPaperFields } from '../../../parts/approvals/rejected-papers';
import { foundSupplierFields } from '../../../parts/pickers/find-supplier';
import { recordFields } from './records.query';
import { purchaseDealFields } from '../../../parts/deals/deal.query';

/**
 * A purchase with everything that officers need, and the actions that they can take now.
 * `atHalf` and `atDouble` are an offer's prices if members took half or double the quantity.
 * `waiting` are the proposals that a second person still has to decide on.
 */
export const staffDocument = graphql(
  `
    query Purchase($id: ID!, $supplier: String) {
      bulkPurchase(id: $id) {
        id
        title
        phase
        salesTax
        ...PurchaseDealFields
        missingInvoiceDetails
        book {
          id
          title
        }
        openedAt
        previous {
          purchase {
            id
          }
          supplier {
            id
          }
        }
        acceptedQuantity {
          value
          unit
        }
        endReason
        knownPrice {
          rejectionReason
          maximumQuantity {
            value
            unit
          }
        }
        termsVersion
        answersCountFrom
        ...DueFields
        currency
        demandClosesAt
        commitmentsCloseAt
        deliveryAt
        collection
        thresholdMet
        item {
          name
          unit
        }
        packSize
        terms {
          taxRate
          freightTaxRate
          buyerOfRecord
          prepayment {
            share
            dueAt
            waivedForGoodRecord
          }
        }
        threshold {
          members
          quantity {
            value
            unit
          }
        }
        demanded {
          members
          quantity {
            value
            unit
          }
        }
        committed {
          members
          quantity {
            value
            unit
          }
        }
        ...PurchaseRecordFields
        offerComparison {
          quantity {
            value
            unit
          }
          alone {
            amount
            currency
          }
          aloneUnitPrice {
            amount
            currency
          }
          offers {
            offerId
            canBeOrdered
            unitPrice {
              amount
              currency
            }
            atHalf {
              amount
              currency
            }
            atDouble {
              amount
              currency
            }
            total {
              amount
              currency
            }
          }
        }
        tender {
          closesAt
          isSealed
          restoredAt
          approvedBy {
            id
          }
          openedBy {
            name
          }
          linksToBeSentBy {
            id
            name
          }
          answers {
            question
            answer
          }
          invited {
            link
            isUntold
            isReachable
            phone
            email
            supplier {
              id
              name
            }
          }
        }
        orderPrices {
          holdsBack
          enterprise {
            id
          }
          unitPrice {
            amount
            currency
          }
        }
        conflictsOfInterest {
          person {
            id
            name
          }
        }
        award {
          supplier {
            id
            name
            phone
            email
          }
          offerId
        }
        confirmation {
          unitPrice {
            amount
            currency
          }
          quantity {
            value
            unit
          }
          landedCost {
            amount
            currency
          }
        }
        uninvoiced {
          kind
          amount {
            amount
            currency
          }
        }
        waiting: proposals {
          kind
          enterprise {
            id
          }
          terms {
            field
            value
          }
        }
        ...RejectedPapers
        viewerActions {
          command
          refusal {
            code
            values {
              name
              money {
                amount
                currency
              }
            }
          }
        }
      }
      proposals(aboutRecords: false) {
        ...ProposalFields
      }
      suppliers(first: 100, search: $supplier, isBuyer: false) {
        ...FoundSuppliers
      }
    }
  `,
  [purchaseDealFields, dueFields, proposalFields, recordFields, rejectedPaperFields, foundSupplierFields],
);
