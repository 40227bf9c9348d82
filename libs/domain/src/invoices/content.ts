// What a member's invoice states. A kind of joint action bills a member with an event that has `enterpriseId` and this
// content as `memberInvoice`. The invoice's number, its day of issue and both parties' details are added later.
// A sale bills its buyer in the same way, with `buyerId`.
// A "billing" is one round of invoices to the members of a joint action.
import { Type, type Static } from '@sinclair/typebox';
import { sumBy } from 'es-toolkit';
import {
  addTo,
  Decimal,
  described,
  enumSchema,
  listKindsWhere,
  money,
  moneySchema,
  optional,
  partId,
  sumMinor,
  type Currency,
  type DomainEvent,
  type EnterpriseId,
  type Money,
} from '@jointly/kernel';
import {
  idSchema,
  instantSchema,
  listSchema,
  nonEmptyListSchema,
  objectSchema,
  positiveIntegerSchema,
  textSchema,
} from '../framework/schemas';
import { roundedProduct } from '../framework/decimal-texts';

/** The categories of the streams whose events can bill members. */
export const billingCategories: readonly string[] = listKindsWhere({
  bulkPurchase: true,
  orderRound: true,
  sharedAsset: true,
  consortium: false,
  jointSale: false,
  campaign: false,
  recordedAction: false,
});

const decimalText = Type.String({ title: 'Decimal', pattern: '^-?\\d{1,13}(\\.\\d{1,6})?$' });

const billedKindSchema = enumSchema(
  'InvoiceLineKind',
  'The kind of goods or cost that a line of a member’s invoice bills.',
  {
    GOODS: 'Goods.',
    FREIGHT: 'Transport.',
    DUTY: 'Customs duty.',
    INSURANCE: 'Insurance.',
    FEE: 'A fee.',
    OTHER: 'Another cost.',
    SUPPLIER_TAX: 'The supplier’s tax, which an association that is not registered for tax passes on as a cost.',
    RELIEF:
      'A change of the amount above the member’s maximum price or the most of its basket, which the association bears.',
    DECISION: 'What mediators decided in a dispute.',
    DEPOSIT: 'The deposit on goods.',
    DEDUCTION: 'What the buyer of a sale deducts for quality.',
    DUES: 'Membership dues.',
    JOINING_FEE: 'The fee for joining.',
    EMPTIES: 'The deposit that is paid back for returned empties.',
  },
);

export const billedLineSchema = objectSchema({
  kind: billedKindSchema,
  code: optional(textSchema(200), 'The article’s code.'),
  name: optional(textSchema(200), 'The name of the goods.'),
  quantity: optional(decimalText, 'The quantity. Negative if the line takes goods off an earlier invoice.'),
  freeQuantity: optional(decimalText, 'The part of the quantity that is free. The price applies to the rest.'),
  returnedQuantity: optional(
    decimalText,
    'What went back to the supplier, and is off the quantity already. Negative if a return is withdrawn. A line of the kind `OTHER` bills the value of these goods less their credit.',
  ),
  unit: optional(textSchema(20), 'The unit of the quantity.'),
  unitPrice: optional(decimalText, 'The price of one unit without tax, in major units.'),
  minor: described(Type.Integer(), 'The amount without tax, in minor units.'),
  taxRate: optional(decimalText, 'The rate of tax, such as "0.21". Absent if no tax is added.'),
  isCorrection: optional(Type.Boolean(), 'True if the amount is what a correction changes in the bill of a use.'),
});
export type BilledLine = Static<typeof billedLineSchema>;

/** A line states free and returned goods only if there are any. */
export const describeQuantityParts = (free: Decimal, returned: Decimal) => ({
  ...(!free.isZero() && { freeQuantity: free.toFixed() }),
  ...(!returned.isZero() && { returnedQuantity: returned.toFixed() }),
});

/** The tax at one rate, and the sum of the lines at that rate. Both are in minor units. */
const billedTaxSchema = objectSchema({ rate: decimalText, net: Type.Integer(), tax: Type.Integer() });
export type BilledTax = Static<typeof billedTaxSchema>;

export const memberInvoiceSchema = objectSchema({
  billingId: described(idSchema, 'The billing. Its invoices are numbered in the order of their events.'),
  corrects: optional(idSchema, 'The earlier billing whose invoice to this member is corrected.'),
  deliveredAt: instantSchema,
  dueAt: instantSchema,
  lines: nonEmptyListSchema(billedLineSchema, 1400),
  taxes: listSchema(billedTaxSchema, 500),
  total: described(moneySchema, 'The sum of lines and taxes. Below zero for a credit note.'),
  prepaid: optional(moneySchema, 'The part of the total that was asked for before the order.'),
  lastOf: optional(positiveIntegerSchema, 'Only on the last invoice of a billing: how many it has.'),
});
export type MemberInvoice = Static<typeof memberInvoiceSchema>;

export const memberInvoiceId = (billingId: string, enterpriseId: string): string =>
  partId('memberInvoice', billingId, enterpriseId);

type BillingData = { memberInvoice?: MemberInvoice } & ({ enterpriseId: EnterpriseId } | { buyerId: string });

/** The member or buyer that an event bills (`enterpriseId`), and the content of the invoice. Undefined for all other events. */
export function findMemberInvoice({ data }: DomainEvent<string, object>) {
  const billing = data as BillingData;
  if (!billing.memberInvoice) return undefined;
  return { enterpriseId: 'buyerId' in billing ? billing.buyerId : billing.enterpriseId, ...billing.memberInvoice };
}

/** An amount without tax, and its rate of tax. */
export type TaxedAmount = Pick<BilledLine, 'minor' | 'taxRate'>;

/** The tax on these lines. It is rounded once for each rate, halves away from zero. The lowest rate comes first. */
export function computeTaxes(lines: readonly TaxedAmount[]): BilledTax[] {
  const netByWrittenRate = new Map<string, number>();
  for (const { taxRate, minor } of lines) if (taxRate !== undefined) addTo(netByWrittenRate, taxRate, minor);
  // "0.2" and "0.20" are the same rate.
  const netByRate = new Map<string, number>();
  for (const [rate, net] of netByWrittenRate) addTo(netByRate, new Decimal(rate).toFixed(), net);
  // Adding zero turns -0 into 0.
  const taxes = [...netByRate].map(([rate, net]) => ({ rate, net, tax: roundedProduct(net, rate) + 0 }));
  return taxes.sort((first, second) => Number(first.rate) - Number(second.rate));
}

export const taxOnLines = (lines: readonly TaxedAmount[]): number => sumBy(computeTaxes(lines), ({ tax }) => tax);

export const sumWithTax = (lines: readonly TaxedAmount[]): number => sumMinor(lines) + taxOnLines(lines);

export const invoiceTotal = (lines: readonly BilledLine[], taxes: readonly BilledTax[], currency: Currency): Money =>
  money(sumMinor(lines) + sumBy(taxes, ({ tax }) => tax), currency);
