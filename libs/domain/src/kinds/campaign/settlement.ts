import { defineProcessManager } from '../../framework/process-manager';
import { creditor, postCredit, postCancellation } from '../../accounts/settlement/postings';
import type { CampaignEvent, RecordedCampaignEvent } from './events';

/**
 * Connects campaigns with accounts, as a table of reactions without state: costs are owed to suppliers, and after the
 * end each funding returns what was not spent.
 */
export const campaignSettlementProcess = defineProcessManager<CampaignEvent>('campaign-settlement', {
  CampaignCostRecorded: ({ data }) => (data.awaitsApproval ? [] : incurred(data)),
  CampaignCostApproved: ({ data }) => incurred(data),
  CampaignCostVoided: ({ data: { campaignId, costId: undoes, supplierId } }) =>
    postCancellation(creditor(campaign(campaignId), supplierId), {
      itemId: `${undoes}_void`,
      action: campaign(campaignId),
      undoes,
    }),
  CampaignEnded: ({ data: { campaignId: actionId, fundingIds, spent } }) =>
    fundingIds.map((fundingId) => ({ type: 'ReturnUnspent', data: { actionId, fundingId, spent } })),
});

const campaign = (id: string) => ({ kind: 'campaign', id });

const incurred = ({
  campaignId,
  costId: itemId,
  supplierId,
  amount,
  dueAt,
}: RecordedCampaignEvent<'CampaignCostApproved'>['data']) =>
  postCredit(creditor(campaign(campaignId), supplierId), {
    itemId,
    action: campaign(campaignId),
    amount,
    dueAt,
    against: 'cost',
  });
