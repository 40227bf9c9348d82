// The supplier's invoice beside what was received and agreed.
import { sumBy } from 'es-toolkit';
import { Decimal, indexBy, type PersonId } from '@jointly/kernel';
import type { UnitPrice } from '../../../framework/price';
import type { ApprovalGround, InvoicedLine } from '../events/billing';
import { listPriceOf, minorAt, type Article } from '../price-list/article';
import type { Articles } from '../price-list/price-list';
import type { Round, SupplierInvoice } from '../state';
import { deliveredArticles, receivedOf } from './allotment';
import { taxOnAll } from './order';

/** The lines and the freight of an invoice. */
export type Invoiced = Pick<SupplierInvoice, 'lines' | 'freight'>;

/** What a treasurer states of a line. What is left out stays as it was. */
export type Restated = Pick<InvoicedLine, 'article'> & Partial<InvoicedLine>;

/** The received quantity at the agreed price: the tier that the order reached, or else the list price. */
const agreedLine = (round: Round, article: Article): InvoicedLine => ({
  article: article.code,
  quantity: receivedOf(round, article.code),
  unitPrice: round.order?.lines.get(article.code)?.unitPrice ?? listPriceOf(article),
  taxRate: article.taxRate,
});

const isInvoiced = ({ quantity }: InvoicedLine): boolean => quantity !== '0';

/** What the invoice should state. */
export const agreedInvoice = (round: Round, articles: Articles): Invoiced => ({
  lines: deliveredArticles(round, articles)
    .map((article) => agreedLine(round, article))
    .filter(isInvoiced),
  freight: round.order!.freight.minor,
});

/** What a new invoice or credit note starts from. */
export const standingInvoice = (round: Round, articles: Articles): Invoiced =>
  round.invoices.at(-1) ?? agreedInvoice(round, articles);

/** The invoice as it stands after these lines and this freight. */
export function restated(round: Round, articles: Articles, stated: readonly Restated[], freight?: number): Invoiced {
  const before = standingInvoice(round, articles);
  const lines = indexBy(before.lines, 'article');
  for (const line of stated)
    lines.set(line.article, {
      ...(lines.get(line.article) ?? agreedLine(round, articles.get(line.article)!)),
      ...line,
    });
  return { lines: [...lines.values()].filter(isInvoiced), freight: freight ?? before.freight };
}

const taxableAmounts = ({ terms }: Round, { lines, freight }: Invoiced) => [
  ...lines.map(({ unitPrice, quantity, taxRate }) => ({ minor: minorAt(unitPrice, quantity), taxRate })),
  { minor: freight, taxRate: terms.freightTaxRate },
];

export const netAmountOf = ({ lines, freight }: Invoiced): number =>
  sumBy(lines, ({ unitPrice, quantity }) => minorAt(unitPrice, quantity)) + freight;

export const grossAmountOf = (round: Round, invoice: Invoiced): number =>
  netAmountOf(invoice) + taxOnAll(taxableAmounts(round, invoice));

/** The printed total may differ by a minor unit for each taxed line, since suppliers round in different ways. */
export const taxedLinesIn = (round: Round, invoice: Invoiced): number =>
  taxableAmounts(round, invoice).filter(({ minor, taxRate }) => minor > 0 && Number(taxRate) > 0).length;

export const exceedsAgreed = (round: Round, articles: Articles, invoice: Invoiced, tolerance: string): boolean =>
  new Decimal(tolerance)
    .plus(1)
    .times(netAmountOf(agreedInvoice(round, articles)))
    .lt(netAmountOf(invoice));

const isHigher = (one: UnitPrice, other: UnitPrice): boolean => new Decimal(one.amount).gt(other.amount);

/** Why an invoice needs a second person. A credit note is compared with the invoice as it stood before. */
export function approvalGrounds(
  round: Round,
  articles: Articles,
  invoice: Invoiced,
  { recorder, tolerance }: { readonly recorder: PersonId; readonly tolerance: string },
): ApprovalGround[] {
  const credited = round.invoices.at(-1);
  const earlier = new Map(credited?.lines.map((line) => [line.article, line]));
  const lineBefore = ({ article }: InvoicedLine) => earlier.get(article) ?? agreedLine(round, articles.get(article)!);
  const grounds: Record<ApprovalGround, boolean> = {
    SAME_RECORDER: round.receipt!.recordedBy === recorder,
    OTHER_TAX_RATE: invoice.lines.some((line) => !new Decimal(line.taxRate).eq(lineBefore(line).taxRate)),
    ABOVE_AGREED: credited
      ? invoice.freight > credited.freight ||
        invoice.lines.some((line) => isHigher(line.unitPrice, lineBefore(line).unitPrice))
      : exceedsAgreed(round, articles, invoice, tolerance),
  };
  return (Object.keys(grounds) as ApprovalGround[]).filter((ground) => grounds[ground]);
}

/** What members pay for an article: the invoiced price, but at most the list price, and the invoiced rate of tax. */
export function membersPrices(round: Round, articles: Articles): (article: Article) => Omit<InvoicedLine, 'quantity'> {
  const atMostListPrice = (line: InvoicedLine): [string, InvoicedLine] => {
    const listPrice = listPriceOf(articles.get(line.article)!);
    return [line.article, isHigher(line.unitPrice, listPrice) ? { ...line, unitPrice: listPrice } : line];
  };
  const invoiced = new Map(round.invoices.at(-1)?.lines.map(atMostListPrice));
  return (article) => invoiced.get(article.code) ?? agreedLine(round, article);
}
