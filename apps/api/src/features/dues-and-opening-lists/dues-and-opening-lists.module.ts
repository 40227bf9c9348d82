import { Module } from '@nestjs/common';
import { accounts, batches, batchShape, directory } from '@jointly/read-models';
import { entityQuery } from '../../core/entities/entity-registry';
import { collectFields } from '../../core/fields/define-field';
import { RegisterEntities } from '../../core/entities/register-entities';
import { RegisterTasks } from '../joint-actions/to-do.queries';
import { batchMutations } from './batch.mutations';
import * as batchFields from './batch.fields';
import { batchesShownTo } from './batch.fields';
import * as duesPreviewFields from './dues-preview.fields';
import { findChargesToTakeBack } from './leavers';
import { findOpeningsToCheck } from './tasks';

/** Dues and opening lists. */
@Module({ providers: [...batchMutations, ...collectFields(batchFields, duesPreviewFields)] })
@RegisterEntities({ shape: batchShape, idPrefix: 'batch', query: entityQuery([batches], batchesShownTo) })
@RegisterTasks([accounts, batches, directory], findOpeningsToCheck, findChargesToTakeBack)
export class DuesAndOpeningListsModule {}
