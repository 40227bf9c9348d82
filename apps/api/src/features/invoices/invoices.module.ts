import { Module } from '@nestjs/common';
import { SetBuyerDetails, SetSellerDetails } from '@jointly/domain';
import { memberInvoices } from '@jointly/read-models';
import { mutation } from '../../core/commands/mutation';
import { changedEntity } from '../../core/queries/entities';
import { byIds, RegisterEntities } from '../../core/queries/register-entities';
import { invoicesShownTo } from './invoice.queries';
import { invoiceResolvers } from './invoice.resolver';

const mutations = [mutation(SetSellerDetails), mutation(SetBuyerDetails, { returns: [changedEntity('Enterprise')] })];

/** Members' numbered invoices, and the details of seller and buyer on them. */
@Module({ providers: [...mutations, ...invoiceResolvers] })
@RegisterEntities({ type: 'MemberInvoice', idPrefix: 'memberInvoice', query: byIds([memberInvoices], invoicesShownTo) })
export class InvoicesModule {}
