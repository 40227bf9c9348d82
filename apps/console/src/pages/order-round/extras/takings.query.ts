// A taking is the goods that a member took in addition to its basket, without signing a slip. The member is asked to
// confirm them instead.
import type { ResultOf } from 'gql.tada';
import { graphql } from '../../../api/graphql';

export const takingFields = graphql(`
  fragment TakingsToConfirmFields on OrderRound {
    takingsToConfirm {
      isDeclined
      isOwn
      sharesFreight
      enterprise {
        id
        name
      }
      total {
        amount
        currency
      }
      lines {
        quantity
        article {
          name
          unit
          taxRate
          deposit {
            amount
            currency
          }
          tiers {
            from
            unitPrice {
              amount
              currency
            }
          }
        }
      }
    }
  }
`);
export type Taking = ResultOf<typeof takingFields>['takingsToConfirm'][number];
