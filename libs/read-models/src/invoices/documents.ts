// What the read model of members' invoices stores and the API shows.
import { Type } from '@sinclair/typebox';
import {
  billedLineSchema,
  dueAtSchema,
  idSchema,
  instantSchema,
  paymentAccountFields,
  type AccountDetails,
} from '@jointly/domain';
import {
  described,
  enumSchema,
  moneySchema,
  nullable,
  optional,
  type ActionRefKind,
  type SealedAt,
} from '@jointly/kernel';
import { bookId, defineDocument, id, sealedText, type DocumentOf } from '../document';

export const billingDetailsShape = defineDocument('BillingDetails', 'The seller or the buyer, as invoices name it.', {
  name: nullable(sealedText, 'The legal name, or else the name in the register. Null if it was erased.'),
  address: nullable(sealedText, 'The postal address. Null if none was given, or if it was erased.'),
  taxNumber: nullable(sealedText, 'The tax or VAT number. Null if none was given, or if it was erased.'),
  taxNote: optional(Type.String(), 'Only in `sellerDetails`: the reason that invoices without tax state.'),
});

export interface BillingDetails extends Omit<DocumentOf<typeof billingDetailsShape>, 'name'> {
  /** The name of an association is not sealed. */
  readonly name: SealedAt | string | null;
}

/** What is known about an enterprise, or about the owner of a book. */
export interface BilledParty {
  readonly name?: SealedAt | string | undefined;
  /** The name that waits for a second person. */
  readonly proposedName?: SealedAt | string;
  readonly legalName?: SealedAt | undefined;
  readonly address?: SealedAt | undefined;
  readonly taxNumber?: SealedAt | undefined;
  readonly taxNote?: string | undefined;
  readonly paymentAccount?: AccountDetails | undefined;
  /** The account that waits for a second person. */
  readonly proposedAccount?: AccountDetails;
  /** For the book of a consortium: its record among the enterprises, which has its name. */
  readonly registeredAs?: string;
}

/**
 * Returns the name, address and tax number that an invoice states for a party.
 * @param registered the record with the party's name in the register. For a consortium, this is a separate record.
 */
export const toBillingDetails = (party: BilledParty = {}, registered = party): BillingDetails => ({
  name: party.legalName ?? registered.name ?? null,
  address: party.address ?? null,
  taxNumber: party.taxNumber ?? null,
});

/** Each book keeps its own details of a sale's buyer, so that a consortium can't change the association's invoices. */
export const saleBuyerKey = (supplierId: string, book: string): string => `${supplierId} ${book}`;

const { minor: _, ...lineFields } = billedLineSchema.properties;

const line = defineDocument('MemberInvoiceLine', 'A line of a member’s invoice.', {
  ...lineFields,
  amount: described(moneySchema, 'The amount without the tax that the invoice adds.'),
});

const tax = defineDocument('MemberInvoiceTax', 'The tax that an invoice adds at one rate.', {
  rate: described(Type.String({ title: 'Decimal' }), 'The rate, such as "0.21".'),
  net: described(moneySchema, 'The sum of the lines at this rate.'),
  tax: described(moneySchema, 'The tax on them.'),
});

export const memberInvoiceShape = defineDocument(
  'MemberInvoice',
  'A numbered invoice or credit note for a member, or for the buyer of a sale. It never changes: a correction is another document.',
  {
    id,
    number: described(Type.String(), 'Its number, such as "000017". Numbers have no gaps within a book and a series.'),
    kind: enumSchema('MemberInvoiceKind', 'The kind of a member’s document.', {
      INVOICE: 'The member owes the total.',
      CREDIT_NOTE: 'The total is below zero, and is taken off what the member owes.',
    }),
    correctsNumber: nullable(Type.String(), 'The number of the invoice that it corrects. Null if it corrects none.'),
    enterpriseId: described(idSchema, 'The member enterprise, as the register lists it. Null for the buyer of a sale.'),
    supplierId: optional(idSchema, 'The buyer of a sale, as entered among the suppliers. Null for a member.'),
    actionId: described(idSchema, 'The joint action that it is for. Null for dues.'),
    title: described(Type.String(), 'The title of that joint action or run of dues, as it was on the day of issue.'),
    bookId,
    seller: described(billingDetailsShape, 'The association or the consortium, as it was on the day of issue.'),
    buyer: described(billingDetailsShape, 'The member or the buyer of a sale, as it was on the day of issue.'),
    issuedAt: described(instantSchema, 'The date that is printed on the invoice.'),
    deliveredAt: described(instantSchema, 'When the goods were delivered. For dues, the start of their period.'),
    periodEndsAt: optional(instantSchema, 'For dues: the first moment after their period.'),
    dueAt: described(instantSchema, 'When it has to be paid. What is billed again keeps its earlier date.'),
    increase: optional(
      defineDocument('InvoiceIncrease', 'What an invoice adds to the one that it replaces.', {
        amount: described(moneySchema, 'The part of the total that was not billed before.'),
        dueAt: dueAtSchema,
      }),
      'The part that is due later than `dueAt`. Null if there is none.',
    ),
    lines: described(Type.Array(line), 'The amounts that the invoice is made of.'),
    taxes: described(Type.Array(tax), 'The tax for each rate. Empty if no tax is added.'),
    taxNote: optional(Type.String(), 'Why no tax is added, in the seller’s words. Null if it gave no reason.'),
    total: described(moneySchema, 'The sum of lines and taxes.'),
    prepaid: optional(moneySchema, 'The part of the total that was asked for before the order.'),
    paymentAccount: optional(
      defineDocument('InvoicePaymentAccount', 'The account that an invoice asks to pay to.', paymentAccountFields),
      'The association’s bank account or mobile number on the day of issue. Null if it had none, or nothing is to pay.',
    ),
    paymentReference: optional(Type.String(), 'What the payment should name. Null if nothing is to pay.'),
    replacesNumber: optional(
      Type.String(),
      'Null unless this one was issued to correct the buyer’s details on an earlier one.',
    ),
    replacedByNumber: optional(
      Type.String(),
      'Null unless a later one was issued to correct the buyer’s details, or the tax of a decision.',
    ),
    cancelledByNumber: optional(
      Type.String(),
      'The credit note that took back all that was left of it. Null for none.',
    ),
  },
);

export interface MemberInvoiceDocument extends Omit<DocumentOf<typeof memberInvoiceShape>, 'seller' | 'buyer'> {
  readonly seller: BillingDetails;
  readonly buyer: BillingDetails;
  /** The id of the invoice that it corrects. */
  readonly corrects: string | undefined;
  /** The id of the first invoice, if this document corrects or replaces another. */
  readonly chainId?: string;
  readonly actionKind: ActionRefKind;
  /** Its item on the member's account. A note that cancels a replaced invoice has none. */
  readonly itemId?: string;
  /** The number of the event with its content. */
  readonly since: number;
}

/** An invoice whose content is fixed, and that waits for its number. */
export interface UnissuedInvoice extends Omit<
  MemberInvoiceDocument,
  'number' | 'correctsNumber' | 'title' | 'seller' | 'buyer' | 'issuedAt'
> {
  readonly number?: undefined;
  /** The id of the invoice that it replaces. */
  readonly replaces?: string;
}
