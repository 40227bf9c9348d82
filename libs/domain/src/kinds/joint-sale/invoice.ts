// The buyer's invoice for a lot, in a sale whose terms have a rate of tax. An issued invoice never changes, so each
// correction gets a credit note or a further invoice for the difference. A lot is the members' deliveries that go to
// the buyer together.
import { sumBy } from 'es-toolkit';
import { addMoney, Decimal, ifSet, money, sumMinor, type Instant, type Money } from '@jointly/kernel';
import { correctingTaxes, reverseBilledLine, sumLines } from '../../billing/correction';
import { invoiceTotal, taxOnLines, type BilledLine, type MemberInvoice } from '../../invoices/content';
import type { Lot, Sale } from './state';

export interface Charge {
  readonly chargeId: string;
  readonly dueAt: Instant;
}

/** When the last goods of a lot were weighed. */
const findDeliveryTime = (sale: Sale, { deliveries }: Lot): Instant | undefined =>
  deliveries
    .flatMap(({ deliveryId }) => sale.deliveries.get(deliveryId)?.weighedAt ?? [])
    .sort()
    .at(-1);

/** Builds the event's field with the document that brings the lot's bill to these lines. It is empty if none is needed. */
export function invoiceLot(
  sale: Sale,
  lot: Lot,
  untaxedLines: readonly BilledLine[],
  { chargeId, dueAt }: Charge,
): { memberInvoice?: MemberInvoice } {
  if (sale.terms.taxRate === undefined) return {};
  const rate = new Decimal(sale.terms.taxRate);
  const after = untaxedLines.map((line) => (rate.isZero() ? line : { ...line, taxRate: rate.toFixed() }));
  const { billingId: corrects, lines: before = [] } = lot.invoiced ?? {};
  if (sumMinor(after) === sumMinor(before) && taxOnLines(after) === taxOnLines(before)) return {};
  // Lines with the same kind, price and rate are added up: 100 kg before and 90 kg after give one line of -10 kg.
  const lines = sumLines([...before.map(reverseBilledLine), ...after]);
  // If the rate was corrected, the wrong one comes first, as it does among the lines.
  const taxes = correctingTaxes(before, after).toReversed();
  const dates = { deliveredAt: findDeliveryTime(sale, lot) ?? sale.openedAt, dueAt };
  const total = invoiceTotal(lines, taxes, sale.currency);
  // A buyer's invoice has the same form as a member's. `lastOf: 1` says that it is the only one of its billing.
  return { memberInvoice: { billingId: chargeId, ...ifSet({ corrects }), ...dates, lines, taxes, total, lastOf: 1 } };
}

/** Adds a document to what was invoiced for a lot. Once all is credited, the next invoice corrects nothing. */
export function withInvoice(lot: Lot, document: MemberInvoice | undefined): Lot {
  if (!document) return lot;
  const { invoiced, ...uninvoicedLot } = lot;
  const lines = sumLines([...(invoiced?.lines ?? []), ...document.lines]);
  const { billingId } = invoiced ?? document;
  return sumMinor(lines) === 0 ? uninvoicedLot : { ...lot, invoiced: { billingId, lines } };
}

/** The tax that the buyer was charged for a lot, in minor units. */
export const taxOfLot = ({ invoiced }: Lot): number => taxOnLines(invoiced?.lines ?? []);

interface ChangedBill {
  readonly difference: Money;
  readonly memberInvoice?: MemberInvoice;
}

export const changeOfTax = ({ difference, memberInvoice }: ChangedBill): Money =>
  money(
    sumBy(memberInvoice?.taxes ?? [], ({ tax }) => tax),
    difference.currency,
  );

/** What an event charges the buyer, with tax. */
export const chargeWithTax = (bill: ChangedBill): Money => addMoney(bill.difference, changeOfTax(bill));

/** Tells an approver of the tax that comes on top of the prices, or of the reason why there is none. */
export const describeTax = ({ terms: { taxRate, taxNote } }: Sale) =>
  Number(taxRate) > 0 ? { taxRate } : ifSet({ taxNote });
