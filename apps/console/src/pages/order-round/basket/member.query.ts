// The query of the page on which a member sees a round and its own basket.
import { graphql, type ResultField } from '../../../api/graphql';
import { proposalFields } from '../../../parts/approvals/decisions';
import { takingFields } from '../extras/takings.query';
import { basketFields, roundFields } from '../fields.query';
import { actionSavingFields } from '../../../parts/results/action-savings';
import { refusalFields } from '../../../api/refusal.query';

export const memberDocument = graphql(
  `
    query RoundOfMember($id: ID!, $enterpriseId: ID!) {
      orderRound(id: $id) {
        ...RoundFields
        ...TakingsToConfirmFields
        progress
        disclosure
        unprovenArticles
        results(enterpriseId: $enterpriseId) {
          ...ActionSavingFields
        }
        proposals {
          ...ProposalFields
        }
        viewerActions(enterpriseId: $enterpriseId) {
          command
          refusal {
            ...RefusalFields
          }
        }
        basket(enterpriseId: $enterpriseId) {
          ...BasketFields
          bill {
            goods {
              amount
              currency
            }
            freight {
              amount
              currency
            }
            other {
              amount
              currency
            }
            fee {
              amount
              currency
            }
            tax {
              amount
              currency
            }
            total {
              amount
              currency
            }
          }
        }
        lastBasket(enterpriseId: $enterpriseId) {
          missingArticleNames
          mostToPay {
            amount
            currency
          }
          lines {
            quantity
            most
            article {
              code
              name
              unit
            }
          }
        }
      }
    }
  `,
  [actionSavingFields, roundFields, basketFields, proposalFields, takingFields, refusalFields],
);

export type MemberRound = ResultField<typeof memberDocument, 'orderRound'>;
