// The queries for members' invoices. Only the member itself and the people who keep the book see an invoice, even if
// the purchase shows its members each other's figures.
import { ID } from '@nestjs/graphql';
import { associationBook, billingCategories, bookOf } from '@jointly/domain';
import {
  billingDetailsShape,
  directory,
  enterpriseShape,
  memberInvoices,
  memberInvoiceShape,
  supplierShape,
  type BillingDetails,
  type MemberInvoiceDocument,
  type InvoiceFilter,
} from '@jointly/read-models';
import type { ReadModels } from '@jointly/installation';
import { ifSet } from '@jointly/kernel';
import { OptionalArg } from '../../core/fields/arg-decorators';
import { connectionType, type Connection } from '../../core/graphql/types/connection';
import { PageArgs } from '../../core/fields/general.args';
import { defineField } from '../../core/fields/define-field';
import { filterAsync } from '../../core/queries/filter-async';
import { pageToConnection, pageRequest } from '../../core/lists/paging';
import type { Viewer } from '../../core/rights/viewer';
import { BookArg, BookArgs } from '../accounts/book.args';
import { keepsBook, requireBookkeeper } from '../accounts/book-rights';

class InvoicesArgs extends PageArgs {
  @BookArg()
  book?: string | null;

  @OptionalArg(ID, 'Only those of this joint action or run of dues, in whichever book it is.')
  actionId?: string | null;

  @OptionalArg(ID, 'Only those of this member, or of this buyer of sales.')
  enterpriseId?: string | null;

  @OptionalArg(
    Boolean,
    'True to add those for sales, which have no `enterprise`, and for dues, which have no `action`.',
  )
  withSalesAndDues?: boolean | null;
}

/** People who keep the book get all members' invoices. Others get those of the enterprises that they act for. */
export const invoiceList = defineField('Query', 'memberInvoices', {
  description:
    'Members’ invoices and credit notes, the newest first. Those for sales and dues share their numbers, and are listed with `withSalesAndDues`. A delegate sees those of the enterprises that they act for, in all books unless one is named.',
  type: connectionType(memberInvoiceShape),
  args: InvoicesArgs,
  cost: 200,
  waitsFor: [memberInvoices, directory],
  answer: async (viewer, args, models): Promise<Connection<MemberInvoiceDocument>> =>
    pageToConnection(await models.memberInvoices.list(pageRequest(args), await toFilter(viewer, args))),
});

/** A run of dues is no joint action, so the rights in its book apply. */
const findPlaceOfRights = (id: string): string => (id.startsWith('batch_') ? bookOf(id) : id);

/** Limits the arguments to what the viewer may see. */
async function toFilter(viewer: Viewer, args: InvoicesArgs): Promise<InvoiceFilter> {
  const { actionId, book, enterpriseId, withSalesAndDues } = args;
  const { seesMembers } = await viewer.withRightsIn(findPlaceOfRights(actionId ?? book ?? associationBook));
  // If no book is named, a bookkeeper gets the association's own book, and a delegate gets all books.
  const defaultBook = seesMembers ? associationBook : undefined;
  const place = actionId ? { actionId } : ifSet({ book: book ?? defaultBook });
  const where = { ...place, actionKinds: withSalesAndDues ? undefined : billingCategories };
  if (seesMembers) return { ...where, ...ifSet({ enterpriseId }) };
  const ownEnterprises = await viewer.ownEnterprises();
  const visibleEnterprises = enterpriseId ? ownEnterprises.filter((id) => id === enterpriseId) : ownEnterprises;
  return { ...where, enterpriseId: visibleEnterprises };
}

/** The invoices with these ids that the viewer may see. */
export async function invoicesShownTo(viewer: Viewer, ids: readonly string[], models: ReadModels) {
  const invoices = await models.memberInvoices.byIds(ids);
  return filterAsync(invoices, async ({ actionId, enterpriseId }) =>
    (await viewer.withRightsIn(findPlaceOfRights(actionId))).sees(enterpriseId),
  );
}

export const buyerDetails = defineField(enterpriseShape, 'buyerDetails', {
  description: 'What its next invoice states about it. Null if the viewer neither acts for it nor keeps the books.',
  type: billingDetailsShape,
  nullable: true,
  waitsFor: [memberInvoices],
  async answer(viewer, { id }, models): Promise<BillingDetails | null> {
    if (!(await viewer.sees(id))) return null;
    return (await models.memberInvoices.details(id)) ?? null;
  },
});

/** Only bookkeepers may ask for the seller's details. Members find them on their invoices. @throws Fault FORBIDDEN */
export const sellerDetails = defineField('Query', 'sellerDetails', {
  description: 'What the next invoice of a book states about the seller.',
  type: billingDetailsShape,
  args: BookArgs,
  waitsFor: [memberInvoices],
  async answer(viewer, { book }, models): Promise<BillingDetails | null> {
    await requireBookkeeper(viewer, book);
    return (await models.memberInvoices.details(book ?? associationBook)) ?? null;
  },
});

export const saleBuyerDetails = defineField(supplierShape, 'buyerDetails', {
  description:
    'What a book’s next invoice states about it as the buyer of a sale. Null unless the viewer keeps that book.',
  type: billingDetailsShape,
  nullable: true,
  args: BookArgs,
  waitsFor: [memberInvoices],
  async answer(viewer, { id, book }, models): Promise<BillingDetails | null> {
    if (!(await keepsBook(viewer, book))) return null;
    return models.memberInvoices.saleBuyerDetails(id, book ?? associationBook);
  },
});
