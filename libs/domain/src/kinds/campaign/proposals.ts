import type { CampaignEvent, CampaignData } from './events';
import type { Campaign } from './state';
import { totalSpent } from './savings';
import { ifSet, money, partId } from '@jointly/kernel';
import type { ProposalsOf } from '../../framework/proposals';

/**
 * The id of the proposal to verify what a member reported as its sales. Each reported amount has an id of its own, so
 * that nobody confirms an amount that they have not seen.
 */
const salesProposalId = ({ campaignId, enterpriseId, amount }: CampaignData<'CampaignSalesVerified'>): string =>
  partId('sales', campaignId, `${enterpriseId} ${amount.minor}`);

/**
 * The proposals that a second person decides on in a campaign: budgets, costs above the budget, and reported sales.
 * - `opened` makes a proposal from an event. `approve` and `reject` name the commands that decide it, with `data` as
 * their input.
 * - `changes` adjusts what the approver sees of that event. `leftOut` hides fields, `effects` adds values, and `before`
 * gives the values that are replaced.
 * - `changesOfPapers` does the same for whole commands that wait for a second person.
 * - `approved`, `rejected` and `lapsed` list the events that end a proposal. Each entry names the field with the
 * proposal's id, or is a function that returns the id.
 */
export const campaignProposals: ProposalsOf<CampaignEvent, Campaign> = {
  opened: {
    CampaignBudgetProposed: ({ campaignId, budgetId: id, total: amount }) => ({
      id,
      kind: 'BUDGET',
      campaignId,
      amount,
      data: { campaignId, budgetId: id },
      approve: 'ApproveCampaignBudget',
      reject: 'RejectCampaignBudget',
    }),
    CampaignCostRecorded: ({ campaignId, costId: id, amount, supplierId, awaitsApproval }) =>
      awaitsApproval && {
        id,
        kind: 'INVOICE',
        campaignId,
        amount,
        ...ifSet({ supplierId }),
        approve: 'ApproveCampaignCost',
        reject: 'VoidCampaignCost',
        data: { campaignId, costId: id },
      },
    // Zero withdraws the report, so there is nothing to verify.
    CampaignSalesReported: ({ campaignId, enterpriseId, amount }) =>
      amount.minor === 0
        ? undefined
        : {
            id: salesProposalId({ campaignId, enterpriseId, amount }),
            kind: 'GAIN',
            campaignId,
            enterpriseId,
            amount,
            approve: 'VerifyCampaignSales',
            reject: 'RejectCampaignSales',
            data: { campaignId, enterpriseId, amount: { ...amount } },
          },
  },
  changes: {
    CampaignBudgetProposed: { leftOut: ['replaces'], before: (_, { lines }) => ({ lines }) },
    CampaignCostRecorded: {
      leftOut: ['corrects'],
      before: ({ corrects = '' }, { costs }) => {
        const { line, amount, taxRate, supplierId } = costs.get(corrects) ?? {};
        return { line, amount, taxRate, supplierId };
      },
      effects: ({ line }, { lines }) => ({ budgeted: lines.find(({ name }) => name === line)?.amount }),
    },
    CampaignSalesReported: { leftOut: ['replaces'], before: ({ replaces }) => ({ amount: replaces }) },
  },
  changesOfPapers: {
    VoidCampaignCost: {
      effects: ({ costId }, { costs }) => {
        const { line, amount, supplierId } = costs.get(costId as string) ?? {};
        return { costId: undefined, line, amount, supplierId };
      },
    },
    EndCampaign: { effects: (_, campaign) => ({ spent: money(totalSpent(campaign), campaign.currency) }) },
  },
  approved: {
    CampaignBudgetApproved: 'budgetId',
    CampaignCostApproved: 'costId',
    CampaignSalesVerified: salesProposalId,
  },
  rejected: {
    CampaignBudgetRejected: 'budgetId',
    CampaignCostVoided: 'costId',
    CampaignSalesRejected: salesProposalId,
  },
  lapsed: {
    CampaignBudgetProposed: 'replaces',
    CampaignEnded: 'lapsedBudgetId',
    CampaignSalesReported: ({ replaces: amount, ...report }) => amount && salesProposalId({ ...report, amount }),
  },
};
