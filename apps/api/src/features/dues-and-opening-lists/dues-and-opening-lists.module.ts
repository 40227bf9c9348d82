import { Module } from '@nestjs/common';
import { accounts, batches, batchShape } from '@jointly/read-models';
import { entityQuery } from '../../core/entities/entity-registry';
import { collectFields } from '../../core/fields/define-field';
import { RegisterEntities } from '../../core/entities/register-entities';
import { RegisterTasks } from '../joint-actions/to-do.queries';
import { batchMutations } from './batch.mutations';
import * as batchFields from './batch.fields';
import { batchesShownTo } from './batch.fields';
import * as duesPreviewFields from './dues-preview.fields';
import { findOpeningsToCheck } from './tasks';

/** Dues and opening lists. */
@Module({ providers: [...batchMutations, ...collectFields(batchFields, duesPreviewFields)] })
@RegisterEntities({ shape: batchShape, idPrefix: 'batch', query: entityQuery([batches], batchesShownTo) })
@RegisterTasks([accounts], findOpeningsToCheck)
export class DuesAndOpeningListsModule {}
