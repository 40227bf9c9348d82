import { Module } from '@nestjs/common';
import { proposals, proposalShape, sharedAssets } from '@jointly/read-models';
import { entityQuery } from '../../core/entities/entity-registry';
import { collectFields } from '../../core/fields/define-field';
import { RegisterEntities } from '../../core/entities/register-entities';
import { involvementModels } from '../dispute/dispute.fields';
import { JoiningModule } from '../joining/joining.module';
import { RegisterTasks } from '../joint-actions/to-do.queries';
import * as changesFields from './changes.fields';
import { decide } from './decide.mutations';
import * as dueStepsFields from './due-steps.fields';
import { mayReject, mayWithdraw, obstacle } from './own-steps.fields';
import { paymentEffect } from './payment-effect.fields';
import * as proposalListFields from './proposal-list.fields';
import * as proposalFields from './proposal.fields';
import { proposalsShownTo } from './rights';
import { recordApproval } from './record-approval.fields';
import * as samePaperFields from './same-paper.fields';
import { findProposalsToDecide } from './tasks';
import * as whoMayDecideFields from './who-may-decide.fields';
import * as withdrawnFields from './withdrawn.fields';

/** What waits for a second person’s decision. */
@Module({
  imports: [JoiningModule],
  providers: [
    decide,
    ...collectFields(
      changesFields,
      dueStepsFields,
      { mayReject, mayWithdraw, obstacle, paymentEffect, recordApproval },
      proposalListFields,
      proposalFields,
      samePaperFields,
      whoMayDecideFields,
      withdrawnFields,
    ),
  ],
})
@RegisterEntities({
  shape: proposalShape,
  idPrefix: 'proposal',
  query: entityQuery([proposals, sharedAssets, ...involvementModels], proposalsShownTo),
})
@RegisterTasks([proposals], findProposalsToDecide)
export class ProposalsModule {}
