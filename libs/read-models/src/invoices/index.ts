export { billingDetailsShape, memberInvoiceShape, type BillingDetails, type MemberInvoiceDocument } from './documents';
export { memberInvoices } from './projection';
export { InvoiceQueries } from './queries';
