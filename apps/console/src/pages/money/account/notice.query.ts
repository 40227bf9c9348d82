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

export type PaymentNotice = ResultOf<typeof noticeFields>;
