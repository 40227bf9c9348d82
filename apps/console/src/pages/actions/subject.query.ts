import { graphql } from '../../api/graphql';

const fundingFields = graphql(`
  fragment GrantChoices on Funding {
    grants {
      id
      grantor
      amount {
        amount
        currency
      }
    }
  }
`);

/** A joint action with its parts, to choose from, and with the present values of what commands change. */
export const subjectDocument = graphql(
  `
    query ActionSubject($id: ID!, $firm: ID) {
      node(id: $id) {
        __typename
        ... on JointAction {
          title
          viewerActions(enterpriseId: $firm) {
            command
            refusal {
              code
            }
          }
        }
        ... on QualityMark {
          title
          viewerActions(enterpriseId: $firm) {
            command
            refusal {
              code
            }
          }
          criteria {
            requirements
            years
          }
        }
        ... on BulkPurchase {
          currency
          termsVersion
          purchaseTerms: terms {
            allocation {
              DUTY
              FEE
              FREIGHT
              GOODS
              INSURANCE
              OTHER
            }
            buyerOfRecord
            commitmentsCloseAt
            confirmationDays
            deliveryTolerance
            demandClosesAt
            minimumMembers
            minimumQuantity {
              value
              unit
            }
            packSize
            prepayment {
              dueAt
              share
              waivedForGoodRecord
            }
            shortageRule
            surplusRule
          }
          deliveries {
            id
            recordedAt
            quantity {
              value
              unit
            }
          }
        }
        ... on SharedAsset {
          currency
          custodians {
            id
            name
          }
          maintenancePlan {
            everyDays
            everyUnits
          }
          assetCosts: costs(first: 100) {
            nodes {
              id
              incurredAt
              voidedAt
              amount {
                amount
                currency
              }
            }
          }
          maintenance(first: 100) {
            nodes {
              id
              title
              start
              completedAt
            }
          }
          readings(first: 100) {
            nodes {
              id
              at
              reading
            }
          }
          runs(first: 100) {
            nodes {
              id
              title
              start
            }
          }
          fundings {
            ...GrantChoices
          }
        }
        ... on Campaign {
          currency
          campaignCosts: costs {
            id
            line
            amount {
              amount
              currency
            }
          }
          fundings {
            ...GrantChoices
          }
        }
        ... on Consortium {
          currency
          guarantees {
            id
            enterprise {
              name
            }
            debt {
              amount
              currency
            }
          }
          fundings {
            ...GrantChoices
          }
        }
      }
    }
  `,
  [fundingFields],
);
