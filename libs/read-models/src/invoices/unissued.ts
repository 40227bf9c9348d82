// Builds members' invoices that have no number yet. A later event numbers them, and adds the seller and the buyer.
import { omit } from 'es-toolkit';
import {
  isRetaxing,
  makePaymentReference,
  memberInvoiceId,
  type findMemberInvoice,
  type InvoiceBookEvent,
} from '@jointly/domain';
import { Decimal, money, parseStreamId, partId, negateMoney, type ActionKind, type Money } from '@jointly/kernel';
import type { Recorded } from '@jointly/projections';
import { bookIdOf } from '../document';
import type { MemberInvoiceDocument, UnissuedInvoice } from './documents';
import type { InvoiceTables } from './tables';

type Bill = NonNullable<ReturnType<typeof findMemberInvoice>>;

const chooseKind = ({ minor }: Money) => (minor < 0 ? 'CREDIT_NOTE' : 'INVOICE');

/**
 * A credit note that assumed the wrong rate of tax is replaced like an invoice. The document that cancels it `undoes` its
 * own item, and gets none.
 */
function findRetaxedNote({ itemId, undoes }: Record<'itemId' | 'undoes', string>, { items }: InvoiceTables) {
  const { invoiceId, number } = items.getOrThrow(itemId);
  return undoes === itemId
    ? { corrects: invoiceId }
    : { itemId, corrects: undefined, replaces: invoiceId, replacesNumber: number };
}

/** The joint action of an invoice, its item on the member's account, and the invoice that it corrects. */
function findOrigin(bill: Bill, event: Recorded<InvoiceBookEvent>, tables: InvoiceTables) {
  const { items, invoices } = tables;
  if (event.type === 'DecisionInvoiced' && isRetaxing(bill))
    return {
      actionKind: event.data.action.kind,
      actionId: event.data.action.id,
      ...findRetaxedNote(event.data, tables),
    };
  // The events for dues and for the decision on a dispute name the joint action or run, and the items.
  if (event.type === 'DecisionInvoiced' || event.type === 'DuesInvoiced') {
    const { action, itemId, undoes } = event.data;
    const corrects = undoes && items.get(undoes)?.invoiceId;
    const correctedInvoice = corrects ? invoices.get(corrects) : undefined;
    const { deliveredAt } = correctedInvoice ?? bill;
    const paymentFields = !undoes && { paymentReference: makePaymentReference(itemId) };
    return { actionKind: action.kind, actionId: action.id, itemId, corrects, deliveredAt, ...paymentFields };
  }
  const { billingId, corrects: correctedBillingId, enterpriseId, total, prepaid } = bill;
  const { category, id: actionId } = parseStreamId(event.stream);
  const actionKind = category as ActionKind;
  const itemIdPrefix = actionKind === 'orderRound' ? 'item' : 'charge';
  const isForBuyer = actionKind === 'jointSale';
  // A use of a machine that is charged by itself names its item.
  const chargeOfUse = actionKind === 'sharedAsset' ? (event.data as { chargeId?: string }).chargeId : undefined;
  const itemId = chargeOfUse ?? (isForBuyer ? billingId : partId(itemIdPrefix, billingId, enterpriseId));
  const isLeftToPay = total.minor > (prepaid?.minor ?? 0);
  const paymentFields = isLeftToPay && { paymentReference: makePaymentReference(itemId) };
  return {
    actionKind,
    actionId,
    itemId,
    corrects: correctedBillingId && memberInvoiceId(correctedBillingId, enterpriseId),
    ...paymentFields,
    ...(isForBuyer && { supplierId: enterpriseId }),
  };
}

export function toUnissuedInvoice(
  bill: Bill,
  event: Recorded<InvoiceBookEvent>,
  tables: InvoiceTables,
): UnissuedInvoice {
  const { billingId, lastOf: _, lines, taxes, ...content } = bill;
  const origin = findOrigin(bill, event, tables);
  const toMoney = (minor: number) => money(minor, bill.total.currency);
  return {
    id: memberInvoiceId(billingId, bill.enterpriseId),
    ...content,
    ...origin,
    kind: chooseKind(bill.total),
    bookId: bookIdOf(origin.actionId),
    lines: lines.map(({ minor, ...line }) => Object.assign(line, { amount: toMoney(minor) })),
    taxes: taxes.map(({ rate, net, tax }) => ({ rate, net: toMoney(net), tax: toMoney(tax) })),
    since: event.sequence,
  };
}

const negate = (quantity: string) => new Decimal(quantity).neg().toFixed();

/**
 * Makes the two documents that replace an invoice. The first is a note that cancels it, and keeps its title and the
 * details of both parties. The second is a copy of the invoice without the title and the details, so that it gets the
 * present title and details when it is issued.
 */
export function toReplacements(
  invoice: MemberInvoiceDocument,
  { noteId, newId }: { readonly noteId: string; readonly newId: string },
  since: number,
): UnissuedInvoice[] {
  const content = omit(invoice, ['number', 'correctsNumber', 'issuedAt', 'paymentAccount', 'replacesNumber']);
  const note: UnissuedInvoice = {
    ...omit(content, ['itemId', 'paymentReference', 'prepaid', 'cancelledByNumber']),
    id: noteId,
    kind: chooseKind(negateMoney(invoice.total)),
    corrects: invoice.id,
    lines: invoice.lines.map((line) => ({
      ...line,
      amount: negateMoney(line.amount),
      ...(line.quantity && { quantity: negate(line.quantity) }),
      ...(line.freeQuantity && { freeQuantity: negate(line.freeQuantity) }),
      ...(line.returnedQuantity && { returnedQuantity: negate(line.returnedQuantity) }),
    })),
    taxes: invoice.taxes.map(({ rate, net, tax }) => ({ rate, net: negateMoney(net), tax: negateMoney(tax) })),
    total: negateMoney(invoice.total),
    since,
  };
  const replacementFields = { id: newId, replaces: invoice.id, replacesNumber: invoice.number };
  // Lists are sorted by `since`, which must be unique. `since + 1` is free, because that event only gives the numbers.
  return [note, { ...omit(content, ['seller', 'buyer', 'title', 'taxNote']), ...replacementFields, since: since + 1 }];
}
