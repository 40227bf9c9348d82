// What the catalogue needs to know about members' invoices.
import { noFacts } from '../framework/fact-table';
import type { Kind } from '../framework/kind';
import { billingDetails, BillingDetailsSet } from './billing-details';
import { invoiceNumbers, invoiceNumbersProcess, InvoicesNumbered } from './numbers';
import { restores } from './restores';

export const invoiceKind: Kind = {
  aggregates: [invoiceNumbers, billingDetails, restores],
  events: [InvoicesNumbered, BillingDetailsSet],
  facts: { InvoicesNumbered: noFacts, BillingDetailsSet: noFacts },
  process: invoiceNumbersProcess,
};
