// Puts members' invoices together: the content from the joint action, the number from the book, and both parties'
// details as they stand in the log when the number is given.
import {
  findMemberInvoice,
  billingCategories,
  bookOf,
  invoiceNumbers,
  InvoicesNumbered,
  memberInvoiceId,
  printedNumber,
  type InvoicesNumberedEvent,
} from '@jointly/domain';
import { money, parseStreamId } from '@jointly/kernel';
import { defineProjection, type Recorded } from '@jointly/projections';
import { bookIdOf } from '../document';
import { toBillingDetails, type UnissuedInvoice } from './documents';
import { partyCategories, updateParty } from './parties';
import { tables, type InvoiceTables } from './tables';

type Bill = NonNullable<ReturnType<typeof findMemberInvoice>>;

function toUnissuedInvoice(
  { billingId, corrects, lastOf: _, lines, taxes, ...bill }: Bill,
  event: Recorded,
): UnissuedInvoice {
  const actionId = parseStreamId(event.stream).id;
  const amount = (minor: number) => money(minor, bill.total.currency);
  return {
    ...bill,
    id: memberInvoiceId(billingId, bill.enterpriseId),
    kind: bill.total.minor < 0 ? 'CREDIT_NOTE' : 'INVOICE',
    corrects: corrects && memberInvoiceId(corrects, bill.enterpriseId),
    actionId,
    bookId: bookIdOf(actionId),
    lines: lines.map(({ minor, ...line }) => ({ ...line, amount: amount(minor) })),
    taxes: taxes.map(({ rate, net, tax }) => ({ rate, net: amount(net), tax: amount(tax) })),
    since: event.sequence,
  };
}

function addInvoice(bill: Bill, event: Recorded, { invoices, billings }: InvoiceTables): void {
  const invoice = toUnissuedInvoice(bill, event);
  invoices.put(invoice.id, invoice);
  billings.put(bill.billingId, { invoiceIds: [...(billings.get(bill.billingId)?.invoiceIds ?? []), invoice.id] });
}

function issueInvoices(event: Recorded<InvoicesNumberedEvent>, { invoices, billings, parties }: InvoiceTables): void {
  const { action, billingId, series, first } = event.data;

  const book = parties.get(bookOf(action.id));
  const seller = toBillingDetails(book, book?.registeredAs === undefined ? book : parties.get(book.registeredAs));
  for (const [place, id] of billings.getOrThrow(billingId).invoiceIds.entries()) {
    const { corrects, ...content } = invoices.getOrThrow(id) as UnissuedInvoice;
    invoices.put(id, {
      ...content,
      number: printedNumber(series, first + place),
      correctsNumber: (corrects && invoices.get(corrects)?.number) ?? null,
      issuedAt: event.recordedAt,
      seller,
      buyer: toBillingDetails(parties.get(content.enterpriseId)),
    });
  }
}

/** The read model of members' invoices and credit notes. */
export const memberInvoices = defineProjection({
  name: 'member-invoices',
  foldVersion: 1,
  categories: [...billingCategories, ...partyCategories, invoiceNumbers.category],
  tables,
  fold(event: Recorded, tables) {
    const bill = findMemberInvoice(event);
    if (bill) addInvoice(bill, event, tables);
    else if (event.type === InvoicesNumbered.type) issueInvoices(event as Recorded<InvoicesNumberedEvent>, tables);
    else updateParty(event, tables);
  },
});
