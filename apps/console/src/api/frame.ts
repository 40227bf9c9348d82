import { graphql } from './graphql';

/**
 * The person and the association, for the frame around every page. `before` is the number of the previous payment
 * account.
 */
export const frame = graphql(`
  query Frame {
    association {
      name
      currency
      timeZone
      closing {
        at
        erasableAt
        isArchiveWithOthers
      }
      rules {
        salesTax
        purchaseFee
        disclosure
        membersMayStart
        splitsAtOnce
      }
      paymentAccount {
        provider
        number
        holder
        confirmedAt
        before
      }
    }
    myMessages {
      language
    }
    me {
      roles
      person {
        id
        name
      }
      enterprises {
        id
        name
      }
      electedEnterprises {
        id
      }
    }
  }
`);
