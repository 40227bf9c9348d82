// A taking is goods that a member took beyond its basket, and is asked to confirm in place of signing a slip.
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
