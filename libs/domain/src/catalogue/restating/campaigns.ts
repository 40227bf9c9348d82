// The correction of a campaign's cost keeps the earlier rate of tax if it leaves that field out, as older programs do.
import { RecordCampaignCost } from '../../kinds/campaign';
import { ifExisting, keeps } from './keeping';

export const ofCampaigns = [
  keeps(RecordCampaignCost, {
    fields: ['taxRate'],
    findEarlier: (campaign, { data: { corrects = '' } }) => ifExisting(campaign)?.costs.get(corrects),
  }),
];
