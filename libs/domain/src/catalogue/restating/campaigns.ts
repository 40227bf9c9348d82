import { RecordCampaignCost } from '../../kinds/campaign';
import { ifExisting, keeps } from './keeping';

export const ofCampaigns = [
  keeps(RecordCampaignCost, {
    fields: ['taxRate'],
    findEarlier: (campaign, { data: { corrects = '' } }) => ifExisting(campaign)?.costs.get(corrects),
  }),
];
