// The API’s queries on members’ invoices.
import { ArgsType } from '@nestjs/graphql';
import { billingDetailsShape, enterpriseShape, memberInvoiceShape } from '@jointly/read-models';
import { connectionType } from '../../core/graphql/connection.graphql';
import { IdField } from '../../core/graphql/fields';
import { objectType } from '../../core/graphql/output';
import { PageArgs } from '../../core/queries/arguments.graphql';
import { fieldOf, queryField } from '../../core/queries/fields';
import { buyerDetails, invoiceList, sellerDetails } from './invoice.queries';

const theBook = 'The book, by the id of a registered consortium. Absent for the association’s own.';

@ArgsType()
class InvoicesArgs extends PageArgs {
  @IdField(theBook, { optional: true })
  book?: string | null;

  @IdField('Only those of this joint action, in whichever book it is.', { optional: true })
  actionId?: string | null;

  @IdField('Only those of this member.', { optional: true })
  enterpriseId?: string | null;
}

@ArgsType()
class SellerArgs {
  @IdField(theBook, { optional: true })
  book?: string | null;
}

export const invoiceResolvers = [
  queryField('memberInvoices', invoiceList, {
    type: connectionType(objectType(memberInvoiceShape), 'MemberInvoice'),
    args: InvoicesArgs,
    cost: 200,
    description:
      'Members’ invoices and credit notes, the newest first. A delegate sees those of the enterprises that they act for, in all books unless one is named.',
  }),
  queryField('sellerDetails', sellerDetails, {
    type: objectType(billingDetailsShape),
    args: SellerArgs,
    description: 'What the next invoice of a book states about the seller.',
  }),
  fieldOf(objectType(enterpriseShape), 'buyerDetails', buyerDetails, {
    type: objectType(billingDetailsShape),
    nullable: true,
    description: 'What its next invoice states about it. Null if the viewer neither acts for it nor keeps the books.',
  }),
];
