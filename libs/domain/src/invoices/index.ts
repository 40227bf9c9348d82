export * from './billing-details';
export {
  billedKindSchema,
  billedLineSchema,
  findMemberInvoice,
  billingCategories,
  memberInvoiceId,
  computeTaxes,
  invoiceTotal,
} from './content';
export type { BilledLine, BilledTax, MemberInvoice } from './content';
export * from './numbers';
export type { Restores } from './restores';
