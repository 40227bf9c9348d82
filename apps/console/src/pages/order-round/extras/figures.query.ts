// The prices and differences in quantity that a second officer has to accept before a round is billed.
import { graphql } from '../../../api/graphql';
import { refusalFields } from '../../../api/refusal.query';

export const figureFields = graphql(
  `
    fragment FiguresToAcceptFields on OrderRound {
      refusalIfAccepted: billingRefusal(isAccepting: true) {
        ...RefusalFields
      }
      figuresToAccept {
        key
        kind
        taken
        received
        listPrice {
          amount
          currency
        }
        amount {
          amount
          currency
        }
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
        takers {
          quantity
          enterprise {
            name
          }
        }
        recordedBy {
          id
          name
        }
        persons {
          id
          name
        }
      }
    }
  `,
  [refusalFields],
);
