import { Module } from '@nestjs/common';
import { jointSale } from '@jointly/domain';
import { jointSales, jointSaleShape } from '@jointly/read-models';
import { RegisterCommands } from '../../core/commands/register-commands';
import { JointAction } from '../../core/graphql/types/interfaces';
import { entityQuery } from '../../core/entities/entity-registry';
import { collectFields } from '../../core/fields/define-field';
import { RegisterEntities } from '../../core/entities/register-entities';
import { RegisterKind } from '../joint-actions/kinds';
import { saleKind } from './kind';
import { returns, saleMutations } from './sale.mutations';
import * as previewFields from './preview.fields';
import * as saleFields from './sale.fields';
import { salesShownTo } from './sale.fields';
import * as sharingFields from './sharing.fields';

/** Members sell together. */
@Module({ providers: [...saleMutations, ...collectFields(saleFields, sharingFields), ...collectFields(previewFields)] })
@RegisterCommands(jointSale, returns)
@RegisterKind(saleKind)
@RegisterEntities({
  shape: jointSaleShape,
  is: JointAction,
  idPrefix: 'sale',
  query: entityQuery([jointSales], salesShownTo),
  description: 'The joint sale with this id. Null if there is none that the viewer may see.',
})
export class JointSaleModule {}
