// What account items show about members' invoices. A bill that was issued again can consist of several
// items, which are its parts. `wholeBillId` turns the id of a part into the id of the bill.
import { Type } from '@sinclair/typebox';
import { billPartId, isPrepayment, wholeBillId } from '@jointly/domain';
import { accounts, itemShape, memberInvoices, memberInvoiceShape, wholeList } from '@jointly/read-models';
import type { ItemDocument, MemberInvoiceDocument } from '@jointly/read-models';
import DataLoader from 'dataloader';
import { getOrAdd } from '@jointly/kernel';
import { PerRequest } from '../../core/graphql/per-request';
import { defineQuery, type Ask } from '../../core/queries/query';
import { defineField } from '../../core/fields/define-field';
import { itemsShownTo } from '../accounts/item.queries';

export const invoiceOfItem = defineField(itemShape, 'memberInvoice', {
  description: 'The member’s invoice or credit note that it is from, or the one that replaced it. Null for none.',
  type: memberInvoiceShape,
  nullable: true,
  cost: 2,
  waitsFor: [memberInvoices],
  // Whoever sees an item may see its invoice.
  answer: async (_viewer, { id }, models) => (await models.memberInvoices.ofItem(wholeBillId(id))) ?? null,
});

export const furtherParts = defineField(itemShape, 'furtherParts', {
  description:
    'The other items of a bill that was issued again with several due dates, such as its increase. A payment that names this item pays them too.',
  type: [itemShape],
  cost: 2,
  waitsFor: [accounts],
  async answer(viewer, { id }, models) {
    const parts: Awaited<ReturnType<typeof itemsShownTo>> = [];
    // The item itself is part 1. The others are numbered without gaps.
    for (let partNumber = 2; ; partNumber++) {
      const [part] = await itemsShownTo(viewer, [billPartId(id, partNumber)], models);
      if (!part) return parts;
      parts.push(part);
    }
  },
});

type Invoiced = Pick<MemberInvoiceDocument, 'itemId' | 'prepaid' | 'enterpriseId' | 'actionId'>;

const isInvoiceSettled = defineQuery({
  waitsFor: [accounts],
  async answer(_viewer, { itemId = '', prepaid, enterpriseId: party, actionId }: Invoiced, models) {
    // A prepayment is a debt of its own, and may be unpaid too.
    const filter = { party, actionId, inFavourOf: 'ASSOCIATION', status: 'POSTED' } as const;
    const ofAction = prepaid ? (await models.accounts.items(wholeList, filter)).entries : [];
    const bills = [...(await models.accounts.billsOfDebts([itemId])), ...ofAction.filter(({ id }) => isPrepayment(id))];
    return bills.length > 0 && bills.every(({ open, writtenOff }) => open.minor === 0 && writtenOff.minor === 0);
  },
});

export const isSettled = defineField(memberInvoiceShape, 'isSettled', {
  description:
    'Whether payments or credit have covered the invoice and its corrections by now. False after a write-off, and for a credit note.',
  type: Boolean,
  cost: 2,
  resolve: async (invoice: MemberInvoiceDocument, { ask }): Promise<boolean> =>
    invoice.kind === 'INVOICE' && ask(isInvoiceSettled, invoice),
});

const numbersOfItems = defineQuery({
  waitsFor: [memberInvoices],
  answer: (_viewer, ids: readonly string[], models) => models.memberInvoices.numbersOfItems(ids.map(wholeBillId)),
});

const numberLoaders = new PerRequest<DataLoader<string, string | undefined>>();

/** Returns the loader that looks up the invoice numbers of a request's items in one query. */
const getNumberLoader = (context: object, ask: Ask) =>
  getOrAdd(
    numberLoaders,
    context,
    () => new DataLoader((ids: readonly string[]) => ask(numbersOfItems, ids), { cache: false }),
  );

const invoicedKinds: readonly ItemDocument['kind'][] = ['CHARGE', 'CORRECTION', 'CREDIT', 'DUES', 'JOINING_FEE'];

export const invoiceNumber = defineField(itemShape, 'invoiceNumber', {
  description:
    'The number of the invoice that it is from: the member’s own, or else the supplier’s. Null if there is none, or if it is from several.',
  type: Type.String(),
  nullable: true,
  async resolve({ id, kind, invoiceNumber: suppliersNumber }: ItemDocument, { ask, context }) {
    const membersNumber = invoicedKinds.includes(kind) ? await getNumberLoader(context, ask).load(id) : undefined;
    return membersNumber || suppliersNumber;
  },
});
