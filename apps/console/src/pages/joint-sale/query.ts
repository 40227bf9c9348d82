import { graphql, type ResultField } from '../../api/graphql';
import { proposalFields } from '../../parts/approvals/decisions';
import { dueFields } from '../../parts/tasks/due';
import { stageFields } from '../../parts/money/gain';
import { savingFields } from '../../parts/results/calculation';
import { termsFields } from './fields.query';
import { priceFields, saleDealFields } from '../../parts/deals/deal.query';

/**
 * A joint sale as the member `$firm` sees it. `part` has that member's promise, deliveries and share, and `results` and
 * `savings` have its gain. Gate prices are those that traders pay a member that sells alone. The contract has an
 * `exchange` rate if its prices are in another currency than the sale.
 */
export const saleDocument = graphql(
  `
    query Sale($id: ID!, $firm: ID) {
      jointSale(id: $id) {
        id
        title
        phase
        dueAt
        currency
        progress
        gainProof
        ...SaleDealFields
        terms {
          ...SaleTermsFields
        }
        contract {
          deliveryDueAt
          exchange {
            rate
          }
          prices {
            ...PriceFields
          }
        }
        part(enterpriseId: $firm) {
          dateStanding
          promised {
            grade
            quantity {
              value
              unit
            }
            leastPrice {
              amount
              currency
            }
          }
          deliveries {
            grade
            weighedAt
            quantity {
              value
              unit
            }
            advance {
              amount
              currency
            }
          }
          credited {
            amount
            currency
          }
          share {
            proceeds {
              amount
              currency
            }
            costs {
              amount
              currency
            }
          }
        }
        results(enterpriseId: $firm) {
          ...SavingFields
        }
        ...DueFields
        viewerActions(enterpriseId: $firm) {
          command
          refusal {
            code
          }
        }
      }
      savings(actionId: $id, enterpriseId: $firm) {
        contracted {
          ...StageFields
        }
      }
      proposals(aboutRecords: false) {
        ...ProposalFields
      }
    }
  `,
  [dueFields, savingFields, stageFields, proposalFields, termsFields, priceFields, saleDealFields],
);

export type Sale = ResultField<typeof saleDocument, 'jointSale'>;
