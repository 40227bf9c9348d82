import { graphql, type ResultField } from '../../api/graphql';

const moneyFields = graphql(`
  fragment Sum on Money {
    amount
    currency
  }
`);

/**
 * Queries an asset's statement, which has its use, income and costs in a period. The statement is null for viewers who
 * may not see totals. `recovery` is the income divided by the cost. The break-even prices would cover the cost.
 */
export const statementDocument = graphql(
  `
    query AssetStatement($id: ID!, $start: DateTime!, $end: DateTime!) {
      sharedAsset(id: $id) {
        commissionedAt
        statement(start: $start, end: $end) {
          start
          end
          uses
          utilisation {
            usedHours
            availableHours
            downtimeHours
            noShows {
              k
              n
            }
          }
          costRecovery {
            recovery
            breakEvenPerHour
            breakEvenPerUnit
            usageIncomeOfMembers {
              ...Sum
            }
            usageIncomeOfOthers {
              ...Sum
            }
            feeIncome {
              ...Sum
            }
            runIncome {
              ...Sum
            }
            income {
              ...Sum
            }
            fixedCosts {
              ...Sum
            }
            variableCosts {
              ...Sum
            }
            runCosts {
              ...Sum
            }
            depreciation {
              ...Sum
            }
            cost {
              ...Sum
            }
            result {
              ...Sum
            }
          }
        }
      }
    }
  `,
  [moneyFields],
);

export type Statement = NonNullable<ResultField<typeof statementDocument, 'sharedAsset'>['statement']> & {
  /** Whether the asset was in service for long enough to compare its income with its costs. */
  readonly isSettled: boolean;
  readonly periodName: string;
};

export const costsDocument = graphql(
  `
    query AssetCosts($id: ID!, $after: String) {
      sharedAsset(id: $id) {
        costs(first: 100, after: $after) {
          pageInfo {
            hasNextPage
            endCursor
          }
          nodes {
            id
            category
            incurredAt
            awaitsApproval
            voidedAt
            variable
            corrects
            supplier {
              id
              name
            }
            amount {
              ...Sum
            }
            reclaimedTax {
              ...Sum
            }
          }
        }
      }
    }
  `,
  [moneyFields],
);

export type Cost = NonNullable<ResultField<typeof costsDocument, 'sharedAsset'>['costs']>['nodes'][number];
