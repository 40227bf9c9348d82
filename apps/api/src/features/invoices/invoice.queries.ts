// Members' invoices are seen by the member itself and by people who keep the book, whatever a purchase discloses.
import { associationBook } from '@jointly/domain';
import { directory, memberInvoices, type BillingDetails, type MemberInvoiceDocument } from '@jointly/read-models';
import type { ReadModels } from '@jointly/installation';
import type { Connection } from '../../core/graphql/connection.graphql';
import { Fault } from '../../core/http/fault';
import type { PageArgs } from '../../core/queries/arguments.graphql';
import { filterAsync } from '../../core/queries/filter-async';
import { connectionOf, pageRequest } from '../../core/queries/paging';
import { defineQuery } from '../../core/queries/queries';
import type { Viewer } from '../../core/queries/viewer';

interface ListArgs extends PageArgs {
  readonly book?: string | null;
  readonly actionId?: string | null;
  readonly enterpriseId?: string | null;
}

/** People who keep the book get all members' invoices. Others get those of the enterprises that they act for. */
export const invoiceList = defineQuery({
  waitsFor: [memberInvoices.name, directory.name],
  answer: async (person, args: ListArgs, models): Promise<Connection<MemberInvoiceDocument>> => {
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
export const buyerDetails = defineQuery({
  waitsFor: [memberInvoices.name],
  answer: async (viewer, { id }: { readonly id: string }, models): Promise<BillingDetails | null> =>
    ((await viewer.sees(id)) && (await models.memberInvoices.details(id))) || null,
});

/** For people who keep the book. Members find the same on their invoices. @throws Fault FORBIDDEN */
export const sellerDetails = defineQuery({
  waitsFor: [memberInvoices.name],
  answer: async (viewer, args: { readonly book?: string | null }, models): Promise<BillingDetails | null> => {
    const book = args.book ?? associationBook;
    if (!(await viewer.withRightsIn(book)).seesMembers)
      throw new Fault('FORBIDDEN', 'Only people who keep the books can see this.');
    return (await models.memberInvoices.details(book)) ?? null;
  },
});
