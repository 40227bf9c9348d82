import { graphql } from '../../../api/graphql';

/** What officers have recorded in a purchase, and can correct. */
export const recordFields = graphql(`
  fragment PurchaseRecordFields on BulkPurchase {
    baselines {
      id
      status
      basis
      source
      quotedAt
      corrects
      isAfterOffer
      isWithOffer
      evidence {
        path
        uri
        sha256
      }
      schedule {
        from
        unitPrice {
          amount
          currency
        }
      }
    }
    offers {
      id
      expired
      expiresAt
      receivedAt
      isOnPaper
      exchange {
        rate
        source
        publishedAt
      }
      pack {
        value
        unit
      }

      deliveryDays
      payment
      minimumOrder {
        value
        unit
      }
      charges {
        kind
        amount {
          amount
          currency
        }
      }
      supplier {
        id
        name
      }
      evidence {
        path
        uri
        sha256
      }
      paper {
        path
      }
      tiers {
        from
        unitPrice {
          amount
          currency
        }
      }
    }
    deliveries {
      id
      recordedAt
      reference
      freeQuantity {
        value
        unit
      }
      recordedBy {
        id
      }

      quantity {
        value
        unit
      }
      inspection {
        accepted {
          value
          unit
        }
        rejected {
          value
          unit
        }
        rejectionReason
        remark
      }
    }
    invoices {
      id
      number
      voided
      supplier {
        id
        name
      }
      creditsId
      lines {
        kind
        taxRate
      }
      returned {
        enterprise {
          id
          name
        }
        quantity {
          value
          unit
        }
      }
      awaitsApproval
      allocationId
      total {
        amount
        currency
      }
    }
  }
`);
