import { ReplaceMemberInvoice, SetBuyerDetails, SetSaleBuyerDetails, SetSellerDetails } from '@jointly/domain';
import { enterpriseShape, memberInvoices } from '@jointly/read-models';
import { unknownId, type MutationHandler } from '../../core/commands/handler';
import { mutation } from '../../core/commands/mutation';
import { changedEntity } from '../../core/commands/payload';
import { defineQuery } from '../../core/queries/query';
import { invoicesShownTo } from './invoice.fields';

const findInvoices = defineQuery({
  waitsFor: [memberInvoices],
  answer: (viewer, { ids }: { readonly ids: string[] }, models) => invoicesShownTo(viewer, ids, models),
});

/** Looks up the invoice, and sends `ReplaceMemberInvoice` with the invoice's joint action and recipient. */
const replaceInvoice: MutationHandler = async (work, data) => {
  const [invoice] = await work.ask(findInvoices, { ids: [data['invoiceId'] as string] });
  // For an unknown invoice, placeholders complete the command for the dry run below.
  const { actionKind: kind = 'orderRound', actionId: id = 'none', enterpriseId = 'none' } = invoice ?? {};
  const recipient = invoice?.supplierId ? { buyerId: invoice.supplierId } : { enterpriseId };
  const command = { ...data, action: { kind, id }, ...recipient };
  // A note that cancels an invoice has no item on the account, and can't be replaced itself.
  if (invoice?.itemId) return work.send(ReplaceMemberInvoice, command);
  // This dry run records nothing. It throws if the sender may not replace invoices at all. That refusal takes
  // precedence over the one for an unknown id.
  await work.rehearsed().send(ReplaceMemberInvoice, command);
  throw unknownId('invoice', 'invoiceId');
};

export const invoiceMutations = [
  mutation(SetSellerDetails),
  mutation(SetBuyerDetails, { returns: [changedEntity(enterpriseShape)] }),
  mutation(SetSaleBuyerDetails),
  mutation(ReplaceMemberInvoice, { omit: ['action', 'enterpriseId', 'buyerId'], handle: replaceInvoice }),
];
