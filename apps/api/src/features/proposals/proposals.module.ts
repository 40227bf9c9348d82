import { Module } from '@nestjs/common';
import { proposals, sharedAssets } from '@jointly/read-models';
import { byIds, RegisterEntities } from '../../core/queries/register-entities';
import { involvementModels } from '../dispute/dispute.queries';
import { RegisterTasks } from '../joint-actions/to-do';
import { proposalList } from './proposal-list';
import { proposalsShownTo } from './proposal.queries';
import { proposalResolvers } from './proposal.resolver';
import { findProposalsToDecide } from './tasks';

/** What waits for a second person’s decision. */
@Module({ providers: [...proposalResolvers, proposalList] })
@RegisterEntities({
  type: 'Proposal',
  idPrefix: 'proposal',
  query: byIds([proposals, sharedAssets, ...involvementModels], proposalsShownTo),
})
@RegisterTasks([proposals.name], findProposalsToDecide)
export class ProposalsModule {}
