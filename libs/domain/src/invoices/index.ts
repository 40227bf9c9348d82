export * from './billing-details';
export {
  billedKindSchema,
  billedLineSchema,
  billIn,
  billingCategories,
  memberInvoiceId,
  computeTaxes,
  totalOf as invoiceTotalOf,
} from './content';
export type { BilledLine, BilledTax, MemberInvoice } from './content';
export * from './numbers';
export type { Restores } from './restores';
