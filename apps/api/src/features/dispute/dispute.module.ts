import { Module } from '@nestjs/common';
import { disputes, disputeShape } from '@jointly/read-models';
import { entityQuery } from '../../core/entities/entity-registry';
import { collectFields } from '../../core/fields/define-field';
import { RegisterEntities } from '../../core/entities/register-entities';
import { RegisterTasks } from '../joint-actions/to-do.queries';
import { disputeMutations } from './dispute.mutations';
import * as disputeFields from './dispute.fields';
import { disputesShownTo, involvementModels } from './dispute.fields';
import * as viewerActionsFields from './viewer-actions.fields';
import { findDisputesToAnswer, findDisputesToMediate } from './tasks';

/** A member disputes an item, and a mediator proposes an outcome. */
@Module({ providers: [...disputeMutations, ...collectFields(disputeFields, viewerActionsFields)] })
@RegisterEntities({
  shape: disputeShape,
  idPrefix: 'dispute',
  query: entityQuery(involvementModels, disputesShownTo),
  description: 'The dispute with this id. Null if there is none that the viewer may see.',
})
@RegisterTasks([disputes], findDisputesToMediate, findDisputesToAnswer)
export class DisputeModule {}
