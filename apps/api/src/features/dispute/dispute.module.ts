import { Module } from '@nestjs/common';
import { disputes } from '@jointly/read-models';
import { byIds, RegisterEntities } from '../../core/queries/register-entities';
import { RegisterTasks } from '../joint-actions/to-do';
import { disputeMutations } from './dispute.mutations';
import { disputesShownTo, involvementModels } from './dispute.queries';
import { disputeResolvers } from './dispute.resolver';
import { findDisputesToAnswer, findDisputesToMediate } from './tasks';

/** A member disputes an item, and a mediator proposes an outcome. */
@Module({ providers: [...disputeMutations, ...disputeResolvers] })
@RegisterEntities({ type: 'Dispute', idPrefix: 'dispute', query: byIds(involvementModels, disputesShownTo) })
@RegisterTasks([disputes.name], findDisputesToMediate, findDisputesToAnswer)
export class DisputeModule {}
