// The invoice of a case, as the supplier would print it.
import { groupBy, sumBy } from 'es-toolkit';
import { Decimal } from '@jointly/kernel';
import { sumValue, toMoney, toPrice, type Case } from './cases';

const calculateTax = (minor: number, rate: string): number => new Decimal(minor).times(rate).round().toNumber();

export const listFreight = (minor: number) => (minor > 0 ? [{ kind: 'FREIGHT' as const, amount: toMoney(minor) }] : []);

export function listInvoiceLines(papers: Case) {
  const { rows, secondArticle } = papers;
  const toGoods = (minor: number, taxRate: string) => ({ kind: 'GOODS' as const, amount: toMoney(minor), taxRate });
  const secondQuantity = sumBy(rows, (row) => row.secondQuantity ?? 0);
  return [
    toGoods(sumValue(papers), papers.taxRate),
    ...(secondArticle ? [toGoods(secondQuantity * secondArticle.unitPrice, secondArticle.taxRate)] : []),
    ...listFreight(papers.freight).map((line) => ({ ...line, taxRate: papers.freightTaxRate })),
  ];
}

const sumNet = (lines: ReturnType<typeof listInvoiceLines>): number => sumBy(lines, ({ amount }) => amount.minor);

/** Tax is rounded once for each rate. */
export function sumTax(papers: Case): number {
  const linesByRate = groupBy(listInvoiceLines(papers), ({ taxRate }) => taxRate);
  return sumBy(Object.entries(linesByRate), ([rate, lines]) => calculateTax(sumNet(lines), rate));
}

export const sumInvoice = (papers: Case): number => sumNet(listInvoiceLines(papers)) + sumTax(papers);

/** A registered association adds tax to its tariff, and gets the supplier's back. Any other passes that on in its price. */
export function describeHire(papers: Case) {
  const { unitPrice, priceAlone, taxRate, rules } = papers;
  const rate = toPrice(priceAlone);
  const amount = toMoney(sumInvoice(papers));
  if (rules.salesTax)
    return {
      tariff: { member: toPrice(unitPrice), taxRate },
      hireRate: { rate },
      cost: { amount, reclaimedTax: toMoney(sumTax(papers)) },
    };
  const member = toPrice(unitPrice + calculateTax(unitPrice, taxRate));
  return { tariff: { member }, hireRate: { rate, includedTaxRate: taxRate }, cost: { amount } };
}
