import { Module } from '@nestjs/common';
import { campaign } from '@jointly/domain';
import { campaigns, campaignShape, directory } from '@jointly/read-models';
import { RegisterCommands } from '../../core/commands/register-commands';
import { JointAction } from '../../core/graphql/types/interfaces';
import { entityQuery } from '../../core/entities/entity-registry';
import { collectFields } from '../../core/fields/define-field';
import { RegisterEntities } from '../../core/entities/register-entities';
import { RegisterKind } from '../joint-actions/kinds';
import { campaignMutations, returns } from './campaign.mutations';
import * as campaignFields from './campaign.fields';
import { campaignsShownTo } from './campaign.fields';
import { campaignKind } from './kind';

/** Members pay for a campaign together. */
@Module({ providers: [...campaignMutations, ...collectFields(campaignFields)] })
@RegisterCommands(campaign, returns)
@RegisterKind(campaignKind)
@RegisterEntities({
  shape: campaignShape,
  is: JointAction,
  idPrefix: 'campaign',
  query: entityQuery([campaigns, directory], campaignsShownTo),
  description: 'The campaign with this id. Null if there is none that the viewer may see.',
})
export class CampaignModule {}
