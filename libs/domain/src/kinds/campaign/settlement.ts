import { ifSet, money, negateMoney, sumAmounts, type ActionRef } from '@jointly/kernel';
import { postHold, postRelease, type HeldAmount } from '../../accounts/settlement/held-amounts';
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
  CampaignCostVoided: ({ data }) => {
    const { campaignId, costId: undoes, supplierId, amount } = data;
    const action = campaignAction(campaignId);
    const itemId = `${undoes}_void`;
    return [
      ...postCancellation(creditor(action, supplierId), { itemId, action, undoes, isVoid: true }),
      ...holdCost(data, { id: itemId, action, amount }),
    ];
  },
  CampaignEnded: ({ data, eventId }) => [...returnMoney(data), ...releaseCosts(data, `costs_${eventId}`)],
});

const campaignAction = (id: string): ActionRef => ({ kind: 'campaign', id });

type Cost = CampaignData<'CampaignCostApproved'>;
type Ending = CampaignData<'CampaignEnded'>;

function postCost(cost: Cost): Reaction[] {
  const { costId: itemId, supplierId, amount, dueAt } = cost;
  const action = campaignAction(cost.campaignId);
  return [
    ...postCredit(creditor(action, supplierId), { itemId, action, amount, dueAt, against: 'cost' }),
    ...holdCost(cost, { id: itemId, action, amount: negateMoney(amount) }),
  ];
}

function holdCost({ isHeld, releasedAt }: Cost, posting: Omit<HeldAmount, 'against'>): Reaction[] {
  if (!isHeld) return [];
  const held = { ...posting, against: 'cost' } as const;
  return [...postHold(held), ...(releasedAt ? postRelease(held, releasedAt) : [])];
}

function releaseCosts({ campaignId, releasedCosts, tradedAt }: Ending, id: string): Reaction[] {
  if (!releasedCosts || !tradedAt) return [];
  const action = campaignAction(campaignId);
  return postRelease({ id, action, against: 'cost', amount: negateMoney(releasedCosts) }, tradedAt);
}

const returnMoney = ({ campaignId: actionId, fundingIds, openFundingId, spent, tradedAt }: Ending): Reaction[] =>
  fundingIds.map((fundingId) =>
    fundingId === openFundingId
      ? { type: 'EndFundingOfCalledOffPlan', data: { actionId, fundingId } }
      : { type: 'ReturnUnspent', data: { actionId, fundingId, spent, ...ifSet({ tradedAt }) } },
  );
