// The queries of a member's payment record, with which the member shows a lender how reliably it paid its bills.
import { graphql, type ResultField } from '../../../api/graphql';

export const recordDocument = graphql(`
  query PaymentRecord($id: ID!) {
    consortia(first: 100) {
      nodes {
        id
        title
      }
    }
    paymentRecord(enterpriseId: $id) {
      association
      member
      registrationNumber
      memberNumber
      sequence
      key
      memberships {
        startsAt
        endsAt
      }
      consortium {
        id
        title
      }
      figures {
        currency
        startsAt
        issuedAt
        billed
        highestBalance
        owed
        unconfirmed
        balance
        writtenOff
        paidByOthers
        arrearsTo30
        arrearsTo60
        arrearsTo90
        arrearsOver90
        daysLate
        reliability
        bills {
          dueAt
          amount
          unpaid
          daysPastDue
          isPrepaid
          isWrittenOff
          isPaidByOthers
          isDisputed
          isExcused
          isUnconfirmed
          payments {
            paidAt
            recordedAt
            hasEvidence
          }
        }
      }
    }
  }
`);
export type PaymentRecord = ResultField<typeof recordDocument, 'paymentRecord'>;

export const fileDocument = graphql(`
  query PaymentRecordFile($id: ID!) {
    paymentRecordFile(enterpriseId: $id) {
      text
    }
  }
`);
