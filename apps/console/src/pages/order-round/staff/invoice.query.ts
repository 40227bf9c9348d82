// Queries the supplier's invoices of a round. A draft has the lines with which the form of a new invoice begins.
import { graphql, type ResultField } from '../../../api/graphql';

export const draftDocument = graphql(`
  query RoundInvoiceDraft($id: ID!, $credits: ID) {
    orderRound(id: $id) {
      invoiceDraft(credits: $credits) {
        freight {
          amount
          currency
        }
        total {
          amount
        }
        lines {
          quantity
          received
          taxRate
          article {
            code
            name
            unit
          }
          unitPrice {
            amount
            currency
          }
        }
      }
    }
  }
`);
export type DraftLine = NonNullable<ResultField<typeof draftDocument, 'orderRound'>['invoiceDraft']>['lines'][number];

export const paperFields = graphql(`
  fragment RoundPaperFields on OrderRound {
    missingInvoiceDetails
    depositArticles {
      code
    }
    invoiceDraft {
      total {
        amount
        currency
      }
    }
    otherUninvoicedRounds {
      id
      title
      invoiceDraft {
        total {
          amount
          currency
        }
      }
    }
    invoices {
      id
      number
      status
      isCreditNote
      creditsId
      returned {
        article
        quantity
        enterprise {
          id
          name
        }
      }
      supplier {
        name
      }
      invoicedAt
      dueAt
      evidence {
        path
        uri
        sha256
      }
      total {
        amount
        currency
      }
    }
  }
`);
