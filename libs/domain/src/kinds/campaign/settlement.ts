import { ifSet, money, sumAmounts } from '@jointly/kernel';
import { creditor, postCredit, postCancellation } from '../../accounts/settlement/postings';
import { defineSettlement } from '../../accounts/settlement/trade-day';
import type { Reaction } from '../../framework/process-manager';
import type { CampaignEvent, CampaignData } from './events';

/**
 * Connects campaigns with accounts, as a table of reactions without state: costs are owed to suppliers, and after the
 * end each funding returns what was not spent.
 */
export const campaignSettlementProcess = defineSettlement<CampaignEvent>('campaign-settlement', {
  CampaignBudgetApproved: ({ data: { campaignId: actionId, lines, fair } }) => {
    if (!fair || !lines[0]) return [];
    const { closesAt, minimumMembers } = fair;
    const target = money(sumAmounts(lines), lines[0].amount.currency);
    return [{ type: 'FundFair', data: { actionId, target, closesAt, minimumMembers } }];
  },
  CampaignCostRecorded: ({ data }) => (data.awaitsApproval ? [] : postCost(data)),
  CampaignCostApproved: ({ data }) => postCost(data),
  CampaignCostVoided: ({ data: { campaignId, costId: undoes, supplierId } }) =>
    postCancellation(creditor(campaignAction(campaignId), supplierId), {
      itemId: `${undoes}_void`,
      action: campaignAction(campaignId),
      undoes,
      isVoid: true,
    }),
  CampaignEnded: ({ data: { campaignId: actionId, fundingIds, openFundingId, spent, tradedAt } }) =>
    fundingIds.map((fundingId) =>
      fundingId === openFundingId
        ? { type: 'EndFundingOfCalledOffPlan', data: { actionId, fundingId } }
        : { type: 'ReturnUnspent', data: { actionId, fundingId, spent, ...ifSet({ tradedAt }) } },
    ),
});

const campaignAction = (id: string) => ({ kind: 'campaign', id });

function postCost(cost: CampaignData<'CampaignCostApproved'>): Reaction[] {
  const { costId: itemId, supplierId, amount, dueAt } = cost;
  const action = campaignAction(cost.campaignId);
  return postCredit(creditor(action, supplierId), { itemId, action, amount, dueAt, against: 'cost' });
}
