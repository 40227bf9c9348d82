import { Module } from '@nestjs/common';
import { nodesShownTo } from '../../core/queries/entities';
import { byIds, RegisterEntities } from '../../core/queries/register-entities';
import { jointActionResolvers } from './joint-action.resolver';
import { readModelsOfKinds } from './kinds';

/** What all kinds have in common: one list, stages, tasks and what the viewer may do. */
@Module({ providers: [...jointActionResolvers] })
@RegisterEntities({ type: 'JointAction', query: byIds([readModelsOfKinds()], nodesShownTo) })
export class JointActionsModule {}
