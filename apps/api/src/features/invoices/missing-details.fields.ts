// What the invoices of a joint action would lack. Pages warn of it in time, since an issued invoice never changes.
import { Type } from '@sinclair/typebox';
import { compact } from 'es-toolkit';
import {
  associationBook,
  associationStream,
  bookOf,
  bulkPurchaseStream,
  getRules,
  isInOrder,
  orderRoundStream,
  type AssociationState,
  type Purchase,
  type Round,
} from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { bulkPurchaseShape, jointSaleShape, memberInvoices, orderRoundShape } from '@jointly/read-models';
import { defineField } from '../../core/fields/define-field';
import { loadSale, stateLoader } from '../../core/queries/states';

const loadRound = stateLoader<Round>(orderRoundStream);
const loadPurchase = stateLoader<Purchase>(bulkPurchaseStream);

async function isRegisteredForTax(book: string, { association, load }: ReadModels): Promise<boolean> {
  const { salesTax } = getRules(await load<AssociationState>(associationStream(association)));
  return book === associationBook && Number(salesTax) > 0;
}

async function listMissingOfSeller(book: string, models: ReadModels, mentionsTax = false) {
  const { address, taxNumber, paymentAccount } = (await models.memberInvoices.party(book)) ?? {};
  const needsTaxNumber = mentionsTax || (await isRegisteredForTax(book, models));
  return compact([
    !address && 'address',
    needsTaxNumber && !taxNumber && 'taxNumber',
    book === associationBook && !paymentAccount && 'paymentAccount',
  ]);
}

async function listMissingOfSale(id: string, models: ReadModels) {
  const { memberInvoices: invoices } = models;
  const { terms, contract } = await loadSale(id, models);
  const book = bookOf(id);
  const addsTax = Number(terms.taxRate) > 0;
  const claimsExemption = !addsTax && terms.taxNote !== undefined;
  const buyer = contract && (await invoices.saleBuyerDetails(contract.buyerId, book));
  return compact([
    ...(await listMissingOfSeller(book, models, addsTax || claimsExemption)),
    !addsTax && !claimsExemption && !(await invoices.party(book))?.taxNote && 'taxNote',
    buyer && !buyer.address && 'buyerAddress',
    buyer && claimsExemption && !buyer.taxNumber && 'buyerTaxNumber',
  ]);
}

/** Members need their address on an invoice to reclaim its tax. Many have no postal address, so only then is it asked for. */
async function listMissingForMembers(id: string, memberIds: readonly string[], models: ReadModels) {
  const lacksAddress =
    (await isRegisteredForTax(bookOf(id), models)) && !(await models.memberInvoices.haveAddresses(memberIds));
  return compact([...(await listMissingOfSeller(bookOf(id), models)), lacksAddress && 'memberAddress']);
}

async function listMissingOfRound(id: string, models: ReadModels) {
  const { baskets } = await loadRound(id, models);
  return listMissingForMembers(id, [...baskets.filter(isInOrder).keys()], models);
}

async function listMissingOfPurchase(id: string, models: ReadModels) {
  const { commitments } = await loadPurchase(id, models);
  return listMissingForMembers(id, [...commitments.filter(({ released }) => !released).keys()], models);
}

const kinds = [
  [orderRoundShape, listMissingOfRound],
  [bulkPurchaseShape, listMissingOfPurchase],
  [jointSaleShape, listMissingOfSale],
] as const;

export const missingInvoiceDetails = kinds.map(([shape, listMissing]) =>
  defineField(shape, 'missingInvoiceDetails', {
    description:
      'What its next invoices would lack: the seller’s address, taxNumber or paymentAccount, a memberAddress (if the association is registered for tax), or a sale’s taxNote, buyerAddress or buyerTaxNumber. Empty for members.',
    type: [Type.String()],
    waitsFor: [memberInvoices],
    answer: async (viewer, { id }, models): Promise<string[]> => (viewer.seesMembers ? listMissing(id, models) : []),
  }),
);

export const missingSellerDetails = kinds.map(([shape]) =>
  defineField(shape, 'missingSellerDetails', {
    description:
      'What its invoices would lack: address, taxNumber (if the association is registered for tax, or a sale adds tax) or paymentAccount. Empty once it has invoices, and for members.',
    type: [Type.String()],
    waitsFor: [memberInvoices],
    async answer(viewer, { id }, models) {
      if (!viewer.seesMembers) return [];
      const { entries: issuedInvoices } = await models.memberInvoices.list({ first: 1 }, { actionId: id });
      if (issuedInvoices.length > 0) return [];
      const addsTax = shape === jointSaleShape && Number((await loadSale(id, models)).terms.taxRate) > 0;
      return listMissingOfSeller(bookOf(id), models, addsTax);
    },
  }),
);
