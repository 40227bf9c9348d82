export * from './billing-details';
export { billedLineSchema, findMemberInvoice, billingCategories, memberInvoiceId, invoiceTotal } from './content';
export { ReplaceMemberInvoice } from './corrections';
export { InvoicesNumbered, type InvoiceBookEvent, type InvoicesNumberedEvent } from './events';
export { invoiceNumbers } from './kind';
export { printedNumber } from './numbers';
export { isRetaxing } from './lowered-prepayments';
