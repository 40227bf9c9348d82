// A payment notice is a member's report that it has paid a bill. An officer checks it before the payment is recorded.
import type { ResultOf } from 'gql.tada';
import { graphql } from '../../../api/graphql';

export const noticeFields = graphql(`
  fragment NoticeFields on PaymentNotice {
    status
    amount {
      amount
      currency
    }
    paidAt
    through
    reference
    reason
    reportedAt
    evidence {
      uri
      sha256
      path
    }
  }
`);

export const mostBillsInPayment = 50;

export type PaymentNotice = ResultOf<typeof noticeFields>;
