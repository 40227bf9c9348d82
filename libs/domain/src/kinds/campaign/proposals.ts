import type { CampaignEvent, CampaignData, FairTerms } from './events';
import type { Campaign } from './state';
import { totalSpent } from './savings';
import { ifSet, money, partId, sumAmounts, type Money } from '@jointly/kernel';
import type { ProposalsOf } from '../../framework/proposals';
import { calculateFixedPledge } from '../../funding/fair';
import { withFinalCosts, type FinalCosts } from './final-costs';
import { followFairDay } from './last-day';
import { omit } from 'es-toolkit';

/**
 * The id of the proposal to verify what a member reported as its sales. Each reported amount has an id of its own, so
 * that nobody confirms an amount that they have not seen.
 */
const salesProposalId = ({ campaignId, enterpriseId, amount }: CampaignData<'CampaignSalesVerified'>): string =>
  partId('sales', campaignId, `${enterpriseId} ${amount.minor}`);

const describeFair = (fair: FairTerms | undefined, total: Money) =>
  fair ? { ...fair, fixedPledge: calculateFixedPledge(total, fair.minimumMembers) } : {};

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
    CampaignBudgetProposed: {
      leftOut: ['replaces', 'fair'],
      adds: ({ fair, total }) => describeFair(fair, total),
      effects: ({ fair }, campaign, now) => ({ countsInBooksAt: followFairDay(campaign, fair, now)?.tradedAt }),
      before: (proposal, campaign, now) => {
        const { lines, fair, currency, ended } = campaign;
        return {
          lines,
          ...(lines.length > 0 && describeFair(fair, money(sumAmounts(lines), currency))),
          ...(followFairDay(campaign, proposal.fair, now) && { countsInBooksAt: ended?.tradedAt }),
        };
      },
    },
    CampaignCostRecorded: {
      leftOut: ['corrects', 'isHeld'],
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
    EndCampaign: {
      effects: (input, campaign) => ({
        // The papers are linked beside the list.
        costs: (input as FinalCosts).costs?.map((cost) => omit(cost, ['evidence'])),
        spent: money(totalSpent(withFinalCosts(campaign, input)), campaign.currency),
        ...('costs' in input && { budgeted: money(sumAmounts(campaign.lines), campaign.currency) }),
      }),
    },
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
