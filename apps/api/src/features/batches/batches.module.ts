import { Module } from '@nestjs/common';
import { accounts, batches } from '@jointly/read-models';
import { byIds, RegisterEntities } from '../../core/queries/register-entities';
import { RegisterTasks } from '../joint-actions/to-do';
import { batchMutations } from './batch.mutations';
import { batchesShownTo } from './batch.queries';
import { batchResolvers } from './batch.resolver';
import { findOpeningsToCheck } from './tasks';

/** Dues and opening lists. */
@Module({ providers: [...batchMutations, ...batchResolvers] })
@RegisterEntities({ type: 'Batch', idPrefix: 'batch', query: byIds([batches], batchesShownTo) })
@RegisterTasks([accounts.name], findOpeningsToCheck)
export class BatchesModule {}
