// What the catalogue needs to know about members' invoices.
import type { Static } from '@sinclair/typebox';
import { sumBy } from 'es-toolkit';
import { Map, Set } from 'immutable';
import { ifSet, money, negateMoney, parseStreamId, type Aggregate, type RecordedEvent } from '@jointly/kernel';
import type { AccountEvent } from '../accounts/events';
import { postTransfer } from '../accounts/settlement/postings';
import type { Posting } from '../accounts/state/account';
import { allWithoutFacts } from '../framework/fact-table';
import type { Kind } from '../framework/kind';
import { defineProcessManager, type Reaction } from '../framework/process-manager';
import { billingDetails, BillingDetailsSet } from './billing-details';
import { billingCategories, findMemberInvoice } from './content';
import { InvoiceDecision, invoiceRefusals, ReplaceMemberInvoice } from './corrections';
import { calculateGrossAmounts } from './decision-lines';
import { InvoiceDues, invoiceDues } from './dues';
import {
  DecisionInvoiced,
  DuesInvoiced,
  InvoicesNumbered,
  MemberInvoiceReplaced,
  SaleInvoiceReplaced,
  type InvoiceBookEvent,
} from './events';
import { nameTaxTransfer, notePrepayment } from './lowered-prepayments';
import { NumberInvoices, type InvoiceNumbers } from './numbers';

export const invoiceNumbers: Aggregate<InvoiceNumbers, InvoiceBookEvent> = {
  category: 'invoiceNumbers',
  initial: { series: undefined, next: 1, billings: Set(), actions: Set(), decisions: Map() },
  evolve: (numbers, event) => {
    if (event.type === 'DecisionInvoiced') {
      const { itemId, memberInvoice } = event.data;
      const decisions = numbers.decisions.set(itemId, calculateGrossAmounts(memberInvoice));
      return { ...numbers, decisions, loweredPrepayments: notePrepayment(numbers.loweredPrepayments, event.data) };
    }
    if (event.type !== 'InvoicesNumbered') return numbers;
    const { series, first, count, billingId, action } = event.data;
    const billings = numbers.billings.add(billingId);
    const actions = numbers.actions.add(action.id);
    return { ...numbers, series, next: first + count, billings, actions };
  },
  commands: [NumberInvoices, ReplaceMemberInvoice, InvoiceDecision, InvoiceDues],
};

/**
 * Builds the command that numbers all invoices of a billing, if this event has the billing's last invoice. Only the
 * last invoice has `lastOf`, which is the count of the billing's invoices.
 */
function numberBilling(event: RecordedEvent): Reaction[] {
  const bill = findMemberInvoice(event);
  if (bill?.lastOf === undefined) return [];
  const { category: kind, id } = parseStreamId(event.stream);
  return [{ type: NumberInvoices.type, data: { action: { kind, id }, billingId: bill.billingId, count: bill.lastOf } }];
}

/**
 * Builds the command that issues a credit note or an invoice, if the decision on a dispute made this posting. So a
 * member's documents always add up to what the member owes.
 */
function invoiceDecision(posting: Posting): Reaction[] {
  const { party, action, itemId, undoes, amount, byDispute, lowersIncrease } = posting;
  const isChangeByDecision = byDispute && undoes !== undefined;
  if (!isChangeByDecision || !action || amount.minor === 0) return [];
  if (!billingCategories.includes(action.kind)) return [];
  const data = { action: { kind: action.kind, id: action.id }, enterpriseId: party.id, itemId, undoes, amount };
  return [
    {
      type: InvoiceDecision.type,
      data: { ...data, ...(lowersIncrease && { lowersIncrease }), ...describeHireCharge(posting) },
    },
  ];
}

/** Of an asset's charges, only the monthly ones and those with tax have an invoice. They can be its income. */
function describeHireCharge({ action, lines }: Posting) {
  if (action?.kind !== 'sharedAsset') return {};
  const income = ['use', 'income'].find((name) => lines.some(({ account }) => account.startsWith(`${name}:`)));
  return { ...ifSet({ income }), ...(!action.part?.startsWith('billing') && { isOnlyIfTaxed: true }) };
}

/**
 * Moves the tax in a decision's credit note from the ledger account `loss` to `tax`. The whole reduction was booked as
 * a loss, or off a machine's `income`, but the part that is tax only lowers what the association owes the tax office.
 */
function bookTaxOfDecision(document: Static<typeof DecisionInvoiced.schema>): Reaction[] {
  const { action, income, memberInvoice } = document;
  const taxTotal = sumBy(memberInvoice.taxes, ({ tax }) => tax);
  // Subtracting from zero avoids -0.
  const amount = money(0 - taxTotal, memberInvoice.total.currency);
  const transfer = { itemId: nameTaxTransfer(document), action };
  // A machine's income counts towards its surplus only in `to`.
  if (income) return postTransfer({ ...transfer, amount: negateMoney(amount), against: 'tax', to: income });
  return postTransfer({ ...transfer, amount, against: 'loss', to: 'tax' });
}

const events = [
  InvoicesNumbered,
  MemberInvoiceReplaced,
  SaleInvoiceReplaced,
  DecisionInvoiced,
  DuesInvoiced,
  BillingDetailsSet,
];

export const invoiceKind: Kind = {
  refusals: ['Members’ invoices', invoiceRefusals],
  aggregates: [invoiceNumbers, billingDetails],
  topic: 'MONEY',
  events,
  facts: allWithoutFacts(events),
  process: defineProcessManager<AccountEvent | InvoiceBookEvent>(
    'invoice-numbers',
    {
      ItemPosted: ({ data }) => [...invoiceDecision(data), ...invoiceDues(data)],
      DecisionInvoiced: ({ data }) => bookTaxOfDecision(data),
    },
    // This gets the events of all other types.
    numberBilling,
  ),
};
