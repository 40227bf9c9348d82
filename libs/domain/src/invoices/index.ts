export * from './billing-details';
export { billedLineSchema, findMemberInvoice, billingCategories, memberInvoiceId, invoiceTotal } from './content';
export * from './numbers';
