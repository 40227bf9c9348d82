import { Module } from '@nestjs/common';
import { memberInvoices, memberInvoiceShape } from '@jointly/read-models';
import { entityQuery } from '../../core/entities/entity-registry';
import { collectFields } from '../../core/fields/define-field';
import { RegisterEntities } from '../../core/entities/register-entities';
import { invoiceMutations } from './invoice.mutations';
import * as linkFields from './invoice-links.fields';
import * as missingFields from './missing-details.fields';
import * as invoiceFields from './invoice.fields';
import { invoicesShownTo } from './invoice.fields';

/** Members' numbered invoices, and the details of seller and buyer on them. */
@Module({ providers: [...invoiceMutations, ...collectFields(invoiceFields, linkFields, missingFields)] })
@RegisterEntities({
  shape: memberInvoiceShape,
  idPrefix: 'memberInvoice',
  query: entityQuery([memberInvoices], invoicesShownTo),
})
export class InvoicesModule {}
