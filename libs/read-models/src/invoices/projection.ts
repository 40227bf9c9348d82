// Puts members' invoices together: the content from the joint action, the number from the book, and the title and
// both parties' details as they stand in the log when the number is given. A "billing" is a group of invoices that get
// their numbers together. Each invoice is first stored without a number, and is completed at `InvoicesNumbered`.
import {
  account,
  findMemberInvoice,
  batchCategory,
  bookOf,
  invoiceNumbers,
  memberInvoiceId,
  printedNumber,
  type BatchEvent,
  type InvoiceBookEvent,
  type InvoicesNumberedEvent,
  type JointSaleEvent,
  type Posting,
} from '@jointly/domain';
import { ifSet } from '@jointly/kernel';
import { defineProjection, type Recorded, type RecordedOfType } from '@jointly/projections';
import { addToChain } from './cancellations';
import { saleBuyerKey, toBillingDetails, type MemberInvoiceDocument, type UnissuedInvoice } from './documents';
import { noteDueDate } from './due-dates';
import { partyCategories, updateParty } from './parties';
import { tables, type InvoiceTables } from './tables';
import { findTaxNote, storeTaxNote } from './tax-notes';
import { actionCategories, noteRunOfDues, noteTexts, withPresentTexts } from './texts';
import { toReplacements, toUnissuedInvoice } from './unissued';

function addInvoice(billingId: string, invoice: UnissuedInvoice, { invoices, billings }: InvoiceTables): void {
  invoices.put(invoice.id, invoice);
  billings.put(billingId, { invoiceIds: [...(billings.get(billingId)?.invoiceIds ?? []), invoice.id] });
}

function findBuyer({ enterpriseId, supplierId, actionId }: UnissuedInvoice, { parties }: InvoiceTables) {
  if (!supplierId) return toBillingDetails(parties.get(enterpriseId));
  return toBillingDetails(parties.get(saleBuyerKey(supplierId, bookOf(actionId))), parties.get(supplierId));
}

/** Gives the invoices of a billing consecutive numbers from `first`, and adds the present details of both parties. */
function issueInvoices(event: Recorded<InvoicesNumberedEvent>, tables: InvoiceTables): void {
  const { invoices, billings, parties, items } = tables;
  const { action, billingId, series, first } = event.data;
  // The seller is the owner of the joint action's book: the association or a consortium.
  const bookOwner = parties.get(bookOf(action.id));
  // The name of a consortium is in its record among the enterprises.
  const registerRecord = bookOwner?.registeredAs === undefined ? bookOwner : parties.get(bookOwner.registeredAs);
  const seller = toBillingDetails(bookOwner, registerRecord);
  for (const [index, id] of billings.getOrThrow(billingId).invoiceIds.entries()) {
    const { replaces, ...content } = invoices.getOrThrow(id) as UnissuedInvoice;
    const number = printedNumber(series, first + index);
    const correctedInvoice = content.corrects === undefined ? undefined : invoices.get(content.corrects);
    const keptDueDates = content.itemId ? tables.dueDates.get(content.itemId) : undefined;
    const asksForPayment = Boolean(content.paymentReference);
    const paymentAccount = asksForPayment ? bookOwner?.paymentAccount : undefined;
    invoices.put(id, {
      seller,
      buyer: findBuyer(content, tables),
      ...withPresentTexts(content, tables),
      ...ifSet({ taxNote: findTaxNote(content, tables) }),
      ...keptDueDates,
      number,
      correctsNumber: correctedInvoice?.replacedByNumber ?? correctedInvoice?.number ?? null,
      issuedAt: event.recordedAt,
      ...(paymentAccount && { paymentAccount }),
    });
    if (content.itemId) items.put(content.itemId, { invoiceId: id, number });
    if (replaces) invoices.update(replaces, { replacedByNumber: number });
    const earlierId = replaces ?? content.corrects;
    if (earlierId) addToChain(id, earlierId, tables);
  }
}

type Replaced = RecordedOfType<InvoiceBookEvent, 'MemberInvoiceReplaced' | 'SaleInvoiceReplaced'>;

/** Adds a note that cancels an invoice, and a new invoice in its place. The next event gives both their numbers. */
function replaceInvoice(event: Replaced, tables: InvoiceTables): void {
  const { invoiceId, billingId } = event.data;
  const replacedInvoice = tables.invoices.getOrThrow(invoiceId) as MemberInvoiceDocument;
  const { enterpriseId } = replacedInvoice;
  const ids = { noteId: memberInvoiceId(billingId, invoiceId), newId: memberInvoiceId(billingId, enterpriseId) };
  for (const invoice of toReplacements(replacedInvoice, ids, event.sequence)) addInvoice(billingId, invoice, tables);
}

/** The read model of members' invoices and credit notes. */
export const memberInvoices = defineProjection({
  name: 'member-invoices',
  foldVersion: 11,
  categories: [...actionCategories, batchCategory, ...partyCategories, invoiceNumbers.category, account.category],
  tables,
  fold(recorded: Recorded, tables) {
    if (recorded.type === 'ItemPosted') return noteDueDate(recorded.data as unknown as Posting, tables);
    noteTexts(recorded, tables);
    noteRunOfDues(recorded as Recorded<BatchEvent>, tables);
    storeTaxNote(recorded as Recorded<JointSaleEvent>, tables);
    const bill = findMemberInvoice(recorded);
    const event = recorded as Recorded<InvoiceBookEvent>;
    if (bill) addInvoice(bill.billingId, toUnissuedInvoice(bill, event, tables), tables);
    else if (event.type === 'InvoicesNumbered') issueInvoices(event, tables);
    else if (event.type === 'MemberInvoiceReplaced' || event.type === 'SaleInvoiceReplaced')
      replaceInvoice(event, tables);
    else updateParty(recorded, tables);
  },
});
