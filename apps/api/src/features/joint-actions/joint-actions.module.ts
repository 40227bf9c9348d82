import { Module } from '@nestjs/common';
import { JointAction } from '../../core/graphql/types/interfaces';
import { entityQuery, typeOfId } from '../../core/entities/entity-registry';
import { collectFields } from '../../core/fields/define-field';
import { nodesShownTo } from '../../core/entities/node.fields';
import { RegisterEntities } from '../../core/entities/register-entities';
import { comingUp } from './coming-up.fields';
import { dismissedIds, setReminder } from './dismissals.fields';
import * as jointActionFields from './joint-action.fields';
import { readModelsOfKinds } from './kinds';
import * as summaryFields from './summary.fields';
import * as viewerActionsFields from './viewer-actions.fields';

/**
 * Finds joint actions by their ids. Items and disputes may have the id of a batch (a run of dues or an opening list) in
 * the place of a joint action's, and such ids are left out.
 */
const actionsShownTo: typeof nodesShownTo = (viewer, ids, models) =>
  nodesShownTo(
    viewer,
    ids.filter((id) => typeOfId(id) !== 'Batch'),
    models,
  );

/** What all kinds have in common: one list, stages, tasks and what the viewer may do. */
@Module({
  providers: [
    setReminder,
    ...collectFields(jointActionFields, summaryFields, viewerActionsFields, {
      comingUp,
      dismissedIds,
    }),
  ],
})
@RegisterEntities({
  shape: JointAction,
  linkedAs: ['action', 'similarAction'],
  query: entityQuery([readModelsOfKinds()], actionsShownTo),
})
export class JointActionsModule {}
