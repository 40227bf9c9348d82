import { ReplaceMemberInvoice, SetBuyerDetails, SetSellerDetails } from '@jointly/domain';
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

const replaceInvoice: MutationHandler = async (work, data) => {
  const [invoice] = await work.ask(findInvoices, { ids: [data['invoiceId'] as string] });
  // For an unknown invoice, the placeholders let the command be rehearsed below.
  const { actionKind: kind = 'orderRound', actionId: id = 'none', enterpriseId = 'none' } = invoice ?? {};
  const command = { ...data, action: { kind, id }, enterpriseId };
  // A note that cancels an invoice has no item on the account, and can't be replaced itself.
  if (invoice?.itemId) return work.send(ReplaceMemberInvoice, command);
  // The rehearsal records nothing. It tells a person who may replace no invoice that first.
  await work.rehearsed().send(ReplaceMemberInvoice, command);
  throw unknownId('invoice', 'invoiceId');
};

export const invoiceMutations = [
  mutation(SetSellerDetails),
  mutation(SetBuyerDetails, { returns: [changedEntity(enterpriseShape)] }),
  mutation(ReplaceMemberInvoice, { omit: ['action', 'enterpriseId'], handle: replaceInvoice }),
];
