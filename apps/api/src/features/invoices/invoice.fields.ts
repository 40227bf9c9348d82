// Members' invoices are seen by the member itself and by people who keep the book, whatever a purchase discloses.
import { ArgsType, ID } from '@nestjs/graphql';
import { associationBook } from '@jointly/domain';
import {
  billingDetailsShape,
  directory,
  enterpriseShape,
  memberInvoices,
  memberInvoiceShape,
  type BillingDetails,
  type MemberInvoiceDocument,
} from '@jointly/read-models';
import type { ReadModels } from '@jointly/installation';
import { OptionalArg } from '../../core/fields/arg-decorators';
import { connectionType, type Connection } from '../../core/graphql/types/connection';
import { Fault } from '../../core/http/fault';
import { PageArgs } from '../../core/fields/general.args';
import { defineField } from '../../core/fields/define-field';
import { filterAsync } from '../../core/queries/filter-async';
import { connectionOf, pageRequest } from '../../core/lists/paging';
import type { Viewer } from '../../core/rights/viewer';

const theBook = 'The book, by the id of a registered consortium. Absent for the association’s own.';

@ArgsType()
class InvoicesArgs extends PageArgs {
  @OptionalArg(ID, theBook)
  book?: string | null;

  @OptionalArg(ID, 'Only those of this joint action, in whichever book it is.')
  actionId?: string | null;

  @OptionalArg(ID, 'Only those of this member.')
  enterpriseId?: string | null;
}

/** People who keep the book get all members' invoices. Others get those of the enterprises that they act for. */
export const invoiceList = defineField('Query', 'memberInvoices', {
  description:
    'Members’ invoices and credit notes, the newest first. A delegate sees those of the enterprises that they act for, in all books unless one is named.',
  type: connectionType(memberInvoiceShape),
  args: InvoicesArgs,
  cost: 200,
  waitsFor: [memberInvoices, directory],
  answer: async (person, args, models): Promise<Connection<MemberInvoiceDocument>> => {
    const { actionId, enterpriseId } = args;
    const book = args.book ?? associationBook;
    const viewer = await person.withRightsIn(actionId ?? book);
    const isAsked = (id: string): boolean => id === (enterpriseId ?? id);
    const members = viewer.seesMembers
      ? (enterpriseId ?? undefined)
      : (await viewer.ownEnterprises(models.directory)).filter(isAsked);
    const isInOneBook = viewer.seesMembers || Boolean(args.book);
    const only = { ...(actionId ? { actionId } : isInOneBook && { book }), enterpriseId: members };
    return connectionOf(await models.memberInvoices.list(pageRequest(args), only));
  },
});

/** The invoices with these ids that the viewer may see. */
export async function invoicesShownTo(viewer: Viewer, ids: readonly string[], models: ReadModels) {
  const found = await models.memberInvoices.byIds(ids);
  return filterAsync(found, async ({ actionId, enterpriseId }) =>
    (await viewer.withRightsIn(actionId)).sees(enterpriseId),
  );
}

/** Null if the viewer neither keeps the books nor acts for the enterprise. */
export const buyerDetails = defineField(enterpriseShape, 'buyerDetails', {
  description: 'What its next invoice states about it. Null if the viewer neither acts for it nor keeps the books.',
  type: billingDetailsShape,
  nullable: true,
  waitsFor: [memberInvoices],
  answer: async (viewer, { id }, models): Promise<BillingDetails | null> =>
    ((await viewer.sees(id)) && (await models.memberInvoices.details(id))) || null,
});

@ArgsType()
class SellerArgs {
  @OptionalArg(ID, theBook)
  book?: string | null;
}

/** For people who keep the book. Members find the same on their invoices. @throws Fault FORBIDDEN */
export const sellerDetails = defineField('Query', 'sellerDetails', {
  description: 'What the next invoice of a book states about the seller.',
  type: billingDetailsShape,
  args: SellerArgs,
  waitsFor: [memberInvoices],
  answer: async (viewer, args, models): Promise<BillingDetails | null> => {
    const book = args.book ?? associationBook;
    if (!(await viewer.withRightsIn(book)).seesMembers)
      throw new Fault('FORBIDDEN', 'Only people who keep the books can see this.');
    return (await models.memberInvoices.details(book)) ?? null;
  },
});
