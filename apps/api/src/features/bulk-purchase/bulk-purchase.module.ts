import { Module } from '@nestjs/common';
import { bulkPurchase } from '@jointly/domain';
import { bulkPurchases, bulkPurchaseShape } from '@jointly/read-models';
import { RegisterCommands } from '../../core/commands/register-commands';
import { JointAction } from '../../core/graphql/types/interfaces';
import { entityQuery } from '../../core/entities/entity-registry';
import { collectFields } from '../../core/fields/define-field';
import { RegisterEntities } from '../../core/entities/register-entities';
import { RegisterKind } from '../joint-actions/kinds';
import * as cacheIdsFields from './cache-ids.fields';
import * as debtFields from './debt.fields';
import { purchaseKind } from './kind';
import { purchaseMutations, returns } from './purchase.mutations';
import * as purchaseFields from './purchase.fields';
import { purchasesShownTo } from './purchase.fields';
import * as quoteFields from './quote.fields';
import * as taxFields from './sales-tax.fields';
import * as previewFields from './preview.fields';

/**
 * Members buy together. Each command in libs/domain/src/kinds/bulk-purchase/commands says who may send it: `allowed`
 * for officers, `mandate` for members. purchase.fields.ts says who sees what.
 */
@Module({
  providers: [
    ...purchaseMutations,
    ...collectFields(previewFields, cacheIdsFields, debtFields, purchaseFields, quoteFields, taxFields),
  ],
})
@RegisterCommands(bulkPurchase, returns)
@RegisterKind(purchaseKind)
@RegisterEntities({
  shape: bulkPurchaseShape,
  is: JointAction,
  idPrefix: 'purchase',
  query: entityQuery([bulkPurchases], purchasesShownTo),
  description: 'The bulk purchase with this id. Null if there is none that the viewer may see.',
})
export class BulkPurchaseModule {}
