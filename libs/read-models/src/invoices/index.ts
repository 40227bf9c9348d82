export { billingDetailsShape, memberInvoiceShape, type BillingDetails, type MemberInvoiceDocument } from './documents';
export { memberInvoices } from './projection';
export { InvoiceQueries, type InvoiceFilter } from './queries';
