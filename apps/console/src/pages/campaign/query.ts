import type { ResultOf } from 'gql.tada';
import { graphql } from '../../api/graphql';
import { proposalFields } from '../../parts/approvals/decisions';
import { actionSavingFields } from '../../parts/results/action-savings';
import { savingFields } from '../../parts/results/calculation';
import { fundingFields } from '../../parts/funding/query';
import { dueFields } from '../../parts/tasks/due';
import { rejectedPaperFields } from '../../parts/approvals/rejected-papers';
import { earlierPaperFields } from '../../parts/corrections/earlier-paper';
import { foundSupplierFields } from '../../parts/pickers/find-supplier';
import { fairDealFields } from '../../parts/deals/fair';

const budgetFields = graphql(
  `
    fragment BudgetFields on CampaignBudget {
      correctedAfterSpending
      evidence {
        ...EarlierPaperFields
      }
      assets {
        id
        title
      }
      lines {
        name
        amount {
          amount
          currency
        }
        alone {
          amount
          currency
        }
      }
    }
  `,
  [earlierPaperFields],
);

/**
 * A campaign with its budget, its costs, its contributors and the savings. Officers run the campaign: for them `runs`
 * is true, and `firm` is null. For others, `firm` is the enterprise that they act for. In the budget, `alone` is what
 * each member would pay for the same thing alone.
 */
export const campaignDocument = graphql(
  `
    query Campaign($id: ID!, $firm: ID, $runs: Boolean!, $supplier: String) {
      campaign(id: $id) {
        id
        ...FairDealFields
        phase
        isCancelled
        purpose
        salesRule
        currency
        budget {
          ...BudgetFields
        }
        proposedBudget {
          fair {
            place
            heldAt
            minimumMembers
            closesAt
          }
          ...BudgetFields
        }
        costs {
          id
          line
          status
          corrects
          taxRate
          evidence {
            ...EarlierPaperFields
          }
          supplier {
            id
            name
          }
          amount {
            amount
            currency
          }
        }
        sales {
          isVerified
          enterprise {
            id
            name
          }
          amount {
            amount
            currency
          }
        }
        participants {
          enterprise {
            id
            name
          }
        }
        ...RejectedPapers
        ...DueFields
        fundings {
          ...FundingFields
        }
        results(enterpriseId: $firm) {
          ...SavingFields
          ...ActionSavingFields
        }
        viewerActions(enterpriseId: $firm) {
          command
          refusal {
            code
          }
        }
      }
      suppliers(first: 100, search: $supplier) @include(if: $runs) {
        ...FoundSuppliers
      }
      sharedAssets(first: 50) @include(if: $runs) {
        nodes {
          id
          title
        }
      }
      proposals(aboutRecords: false) {
        ...ProposalFields
      }
    }
  `,
  [
    budgetFields,
    earlierPaperFields,
    dueFields,
    fairDealFields,
    rejectedPaperFields,
    fundingFields,
    savingFields,
    actionSavingFields,
    proposalFields,
    foundSupplierFields,
  ],
);

type QueryResult = ResultOf<typeof campaignDocument>;
export type Campaign = NonNullable<QueryResult['campaign']>;
/** The result of the query for a campaign that exists. */
export type CampaignData = QueryResult & { readonly campaign: Campaign };

export const hasCampaign = (data: QueryResult): data is CampaignData => Boolean(data.campaign);

/** The props of most components on a campaign's page. */
export interface CampaignProps {
  readonly campaign: Campaign;
}
