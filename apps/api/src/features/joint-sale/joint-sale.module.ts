import { Module } from '@nestjs/common';
import { jointSales } from '@jointly/read-models';
import { byIds, RegisterEntities } from '../../core/queries/register-entities';
import { RegisterKind } from '../joint-actions/kinds';
import { saleKind } from './kind';
import { saleMutations } from './sale.mutations';
import { salesShownTo } from './sale.queries';
import { saleResolvers } from './sale.resolver';

/** Members sell together. */
@Module({ providers: [...saleMutations, ...saleResolvers] })
@RegisterKind(saleKind)
@RegisterEntities({ type: 'JointSale', idPrefix: 'sale', query: byIds([jointSales], salesShownTo) })
export class JointSaleModule {}
