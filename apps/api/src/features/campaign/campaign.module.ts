import { Module } from '@nestjs/common';
import { campaigns, directory } from '@jointly/read-models';
import { byIds, RegisterEntities } from '../../core/queries/register-entities';
import { RegisterKind } from '../joint-actions/kinds';
import { campaignMutations } from './campaign.mutations';
import { campaignsShownTo } from './campaign.queries';
import { campaignResolvers } from './campaign.resolver';
import { campaignKind } from './kind';

/** Members pay for a campaign together. */
@Module({ providers: [...campaignMutations, ...campaignResolvers] })
@RegisterKind(campaignKind)
@RegisterEntities({ type: 'Campaign', idPrefix: 'campaign', query: byIds([campaigns, directory], campaignsShownTo) })
export class CampaignModule {}
