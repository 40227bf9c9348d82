// Turns a member's goods and costs into its bill, with fee and tax. Purchases, rounds and records all bill this way.
// Amounts are in minor units.
import { allocate, Decimal, groupBy, ifSet, money, sumMinor, type Money } from '@jointly/kernel';
import { sumBy } from 'es-toolkit';
import { roundedProduct } from '../framework/decimal-texts';
import { taxOnLines, type BilledLine, type TaxedAmount } from '../invoices/content';

export interface BillingTerms {
  /** The association's fee, as a share of the costs without tax. */
  readonly fee?: string | undefined;
  /** The association's own rate of tax, if it is registered. It applies to the fee. */
  readonly salesTax?: string | undefined;
}

/** A line without tax. `tax` is the member's part of a tax that a paper states, and counts instead of the rate. */
export type Cost = BilledLine & { readonly tax?: number };

export const calculateFee = (net: number, { fee = '0' }: BillingTerms): number => roundedProduct(net, fee) + 0;

/** Costs below zero bear no fee. */
export const buildFeeLine = (net: number, terms: BillingTerms): BilledLine => ({
  kind: 'FEE',
  minor: calculateFee(Math.max(0, net), terms),
  ...ifSet({ taxRate: terms.salesTax }),
});

/**
 * A relief is the part of a bill above the member's agreed limit, which the association bears. This builds its negative
 * lines, at the tax rates of the lines that caused the excess. `action` decides which rate gets an odd cent.
 */
export function buildReliefLines(relief: Money, causes: readonly TaxedAmount[], action: string): BilledLine[] {
  const byRate = groupBy(causes, ({ taxRate = '0' }) => new Decimal(taxRate).toFixed());
  const shares = [...byRate].map(([id, lines]) => ({ id, weight: new Decimal(sumMinor(lines)) }));
  const parts = allocate(money(-relief.minor, relief.currency), shares, { action, line: 'relief' });
  return [...parts].map(([taxRate, { minor }]) => ({ kind: 'RELIEF', minor, taxRate }));
}

function withoutTax(line: Cost): BilledLine {
  const { kind, code, name, quantity, unit, unitPrice, minor } = line;
  // Nearly all lines are for an article. To name their fields is much faster than to copy all but one.
  const isPlainArticle = code && name && quantity && unit && unitPrice && !line.freeQuantity && !line.returnedQuantity;
  if (isPlainArticle) return { kind, code, name, quantity, unit, unitPrice, minor };
  const { taxRate: _taxRate, tax: _tax, ...untaxedLine } = line;
  return untaxedLine;
}

/**
 * Completes a bill whose lines include the fee. An association that is registered charges each line's own rate. Any
 * other must not state a rate, so it passes the supplier's tax on as a cost.
 */
export function addTax(charges: readonly Cost[], { salesTax }: BillingTerms) {
  const net = sumMinor(charges);
  const tax = sumBy(charges, (line) => line.tax ?? 0) + taxOnLines(charges.filter((line) => line.tax === undefined));
  const lines: readonly BilledLine[] =
    salesTax === undefined ? [...charges.map(withoutTax), { kind: 'SUPPLIER_TAX', minor: tax }] : charges;
  return { lines, net, tax, total: net + tax };
}

/** Costs of 200 with 19 % tax and a fee of 5 % come to 248. A registered association also taxes its fee. */
export function calculateBill(costs: readonly Cost[], terms: BillingTerms) {
  const fee = buildFeeLine(sumMinor(costs), terms);
  return { ...addTax([...costs, fee], terms), fee: fee.minor };
}
