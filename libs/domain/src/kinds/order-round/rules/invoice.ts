// Compares the suppliers' invoices of a round with what was received and agreed. A "paper" is an invoice or a credit
// note. A "free line" is a line that is no article, such as packaging or a discount. Plain numbers are in minor units.
import { sumBy } from 'es-toolkit';
import {
  Decimal,
  getOrAdd,
  groupBy,
  ifSet,
  indexBy,
  oncePerState,
  orThrow,
  sumDecimalsBy,
  sumMinor,
} from '@jointly/kernel';
import { isAtMost } from '../../../framework/decimal-texts';
import { getOrThrow } from '../../../framework/get-or-throw';
import type { UnitPrice } from '../../../framework/price';
import { sumWithTax } from '../../../invoices/content';
import type { FreeLine, InvoicedLine } from '../events/billing';
import { listPriceOf, minorAt, type Article } from '../price-list/article';
import type { Articles } from '../price-list/price-list';
import { requireOrder } from '../required-parts';
import { isForGoods, type Round, type SupplierInvoice } from '../state';
import { deliveredArticles, getPayableQuantity } from './quantities';
import { countChargedFree, countKeptFree, listLineDeposits, withFreeQuantity } from './free-deposits';
import { countPaidReturned, listReturns } from './returns';

/** What one invoice charges, or several together. */
export type Invoiced = Pick<SupplierInvoice, 'lines' | 'freight' | 'freeLines'>;

export const nothingInvoiced: Invoiced = { lines: [], freight: 0 };

/** Lists the free lines that members share. The association bears the others. */
export const listSharedLines = ({ freeLines = [] }: Pick<Invoiced, 'freeLines'>): FreeLine[] =>
  freeLines.filter(({ borneBy }) => borneBy === 'MEMBERS');

/** The quantity that is paid for and kept, at the agreed price: the tier that the order reached, or else the list price. */
export const agreedLine = (round: Round, article: Article): InvoicedLine => ({
  article: article.code,
  quantity: Decimal.max(
    0,
    Decimal.sub(getPayableQuantity(round, article.code), countPaidReturned(listReturns(round), article.code)),
  ).toFixed(),
  unitPrice: round.order?.lines.get(article.code)?.unitPrice ?? listPriceOf(article),
  taxRate: article.taxRate,
  ...ifSet({ deposit: article.deposit, depositTaxRate: article.depositTaxRate }),
});

export const hasQuantity = (line: InvoicedLine): boolean =>
  Number(line.quantity) > 0 || line.freeQuantity !== undefined;

/** What all invoices together should state. */
export const agreedInvoice = (round: Round, articles: Articles): Invoiced => ({
  lines: deliveredArticles(round, articles)
    .map((article) => agreedLine(round, article))
    .filter(hasQuantity),
  freight: requireOrder(round).freight.minor,
});

/**
 * Maps each invoice's id to its latest paper. That paper states what remains of the invoice after all its credit notes.
 */
export const standingPapers = ({ invoices }: Pick<Round, 'invoices'>): Map<string, SupplierInvoice> =>
  new Map(invoices.map((paper) => [paper.owed.credits ?? paper.owed.invoiceId, paper]));

/** The standing papers with the goods that went back. Prices and shares go by these, so a return moves no other bill. */
export function papersBeforeReturns(round: Round): Map<string, SupplierInvoice> {
  const papers = standingPapers(round);
  for (const [id, paper] of papers) {
    const invoices = round.invoices.filter(({ owed }) => (owed.credits ?? owed.invoiceId) === id);
    const returns = listReturns({ invoices });
    if (returns.length === 0) continue;
    const formerLines = invoices.flatMap(({ lines }) => lines).map((line) => ({ ...line, quantity: '0' }));
    const lines = [...indexBy([...formerLines, ...paper.lines], 'article').values()].map((line) => ({
      ...line,
      quantity: countPaidReturned(returns, line.article).plus(line.quantity).toFixed(),
    }));
    papers.set(id, { ...paper, lines: lines.filter(hasQuantity) });
  }
  return papers;
}

export const combineInvoices = (...invoices: readonly Invoiced[]): Required<Invoiced> => ({
  lines: invoices.flatMap(({ lines }) => lines),
  freight: sumBy(invoices, ({ freight }) => freight),
  freeLines: invoices.flatMap(({ freeLines = [] }) => freeLines),
});

/** What all recorded invoices charge together, after their credit notes. */
export const combineRecordedInvoices = (round: Round): Required<Invoiced> =>
  combineInvoices(...standingPapers(round).values());

const sumQuantities = (lines: readonly InvoicedLine[] = []): Decimal =>
  sumDecimalsBy(lines, ({ quantity }) => quantity);

const hasInvoiceForGoods = (round: Round): boolean => round.invoices.some((paper) => isForGoods(round, paper));

/** The agreed freight that no invoice states. It is expected on the supplier's first invoice only. */
export function unstatedFreight(round: Round): number {
  if (hasInvoiceForGoods(round)) return 0;
  const agreedFreight = round.order?.freight.minor ?? 0;
  return Math.max(0, agreedFreight - combineRecordedInvoices(round).freight);
}

/**
 * Sums the free lines that members share on invoices without goods. A driver's bill is often entered like that, and
 * then takes the place of the agreed freight.
 */
function chargedWithoutGoods(round: Round): number {
  const invoicesWithoutGoods = [...standingPapers(round).values()].filter(({ lines }) => lines.length === 0);
  const sharedLines = listSharedLines(combineInvoices(...invoicesWithoutGoods));
  return Math.max(0, sumMinor(sharedLines.map(({ amount }) => amount)));
}

/**
 * Returns the agreed goods and freight that no invoice has charged yet. The result is cached for each state of the
 * round.
 */
export const uninvoiced = oncePerState((round: Round, articles: Articles): Invoiced => {
  const agreed = agreedInvoice(round, articles);
  const invoiced = combineRecordedInvoices(round);
  const invoicedLinesByArticle = groupBy(invoiced.lines, ({ article }) => article);
  const lines = agreed.lines.map((line) => ({
    ...line,
    quantity: new Decimal(line.quantity).minus(sumQuantities(invoicedLinesByArticle.get(line.article))).toFixed(),
  }));
  const freight = Math.max(0, unstatedFreight(round) - chargedWithoutGoods(round));
  return { lines: lines.filter(hasQuantity), freight };
});

/**
 * Returns what the supplier has yet to invoice. An invoice is awaited until the first one for goods is recorded, and
 * again after goods came late.
 */
export function awaitedInvoice(round: Round, articles: Articles): Invoiced {
  const isInvoiceExpected = round.hasLateGoods || !hasInvoiceForGoods(round);
  if (!isInvoiceExpected) return nothingInvoiced;
  const awaitedCharges = uninvoiced(round, articles);
  return awaitedCharges.lines.length > 0 ? awaitedCharges : nothingInvoiced;
}

export function awaitsInvoice(round: Round, articles: Articles): boolean {
  if (round.invoices.length > 0) return awaitedInvoice(round, articles).lines.length > 0;
  // Officers' tasks ask this, and a round can have thousands of articles. Without any invoice, one of them is enough.
  return deliveredArticles(round, articles).some((article) => hasQuantity(agreedLine(round, article)));
}

/** The cost of a round: its invoices, and the one that is awaited. */
export const standingInvoice = (round: Round, articles: Articles): Invoiced =>
  combineInvoices(combineRecordedInvoices(round), awaitedInvoice(round, articles));

/** What a treasurer states of a paper. What is left out stays as it was. */
export interface StatedInvoiceFigures {
  readonly lines: readonly (Pick<InvoicedLine, 'article'> & Partial<InvoicedLine>)[];
  readonly freight?: { readonly minor: number } | undefined;
  readonly freeLines?: readonly FreeLine[] | undefined;
}

/**
 * Returns the invoice with the lines and the freight that the treasurer stated. Stated free lines are added to the
 * earlier ones.
 */
export function applyStatedFigures(
  round: Round,
  articles: Articles,
  before: Invoiced,
  statedFigures: StatedInvoiceFigures,
): Invoiced {
  const lines = indexBy(before.lines, 'article');
  for (const line of statedFigures.lines) {
    const earlierLine = lines.get(line.article) ?? agreedLine(round, getOrThrow(articles, line.article));
    lines.set(line.article, { ...earlierLine, ...line });
  }
  const freeLines = [...(before.freeLines ?? []), ...(statedFigures.freeLines ?? [])];
  const freight = statedFigures.freight?.minor ?? before.freight;
  return { lines: [...lines.values()].filter(hasQuantity), freight, ...(freeLines.length > 0 && { freeLines }) };
}

const listTaxableAmounts = ({ lines, freight, freeLines = [] }: Invoiced, freightTaxRate = '0') => [
  ...lines.map(({ unitPrice, quantity, taxRate }) => ({ minor: minorAt(unitPrice, quantity), taxRate })),
  ...lines.flatMap(listLineDeposits),
  ...freeLines.map(({ amount, taxRate }) => ({ minor: amount.minor, taxRate })),
  { minor: freight, taxRate: freightTaxRate },
];

export const calculateInvoiceNet = (invoice: Invoiced): number => sumMinor(listTaxableAmounts(invoice));

/** What all invoices together should ask for, without tax. Deposits on free goods count as far as they are invoiced. */
export const agreedAmount = oncePerState((round: Round, articles: Articles): number => {
  const chargedLines = combineRecordedInvoices(round).lines.filter(({ freeQuantity }) => freeQuantity);
  const lines = deliveredArticles(round, articles).map((article) => {
    const line = agreedLine(round, article);
    const charged = countChargedFree(chargedLines, article.code);
    return charged.isZero() ? line : withFreeQuantity(line, Decimal.min(charged, countKeptFree(round, article.code)));
  });
  return calculateInvoiceNet({ lines, freight: requireOrder(round).freight.minor });
});

export const calculateInvoiceGross = ({ terms }: Round, invoice: Invoiced): number =>
  sumWithTax(listTaxableAmounts(invoice, terms.freightTaxRate));

/**
 * Counts the lines that bear tax. The printed total may be off by a minor unit for each, since suppliers round
 * differently.
 */
export const countTaxedLines = ({ terms }: Round, invoice: Invoiced): number =>
  listTaxableAmounts(invoice, terms.freightTaxRate).filter(({ minor, taxRate }) => minor !== 0 && Number(taxRate) > 0)
    .length;

/** Merges the lines of one article into a line with the whole quantity, at the average price. */
function mergeAtAveragePrice(lines: readonly InvoicedLine[]): InvoicedLine {
  const first = orThrow(lines[0], 'an invoiced line of the article');
  if (lines.length === 1) return first;
  const quantity = sumQuantities(lines);
  const value = Decimal.sum(...lines.map((line) => new Decimal(line.unitPrice.amount).times(line.quantity)));
  const amount = quantity.isZero() ? first.unitPrice.amount : value.div(quantity).toDecimalPlaces(6).toFixed();
  return { ...first, quantity: quantity.toFixed(), unitPrice: { ...first.unitPrice, amount } };
}

/** One line for each invoiced article. If several invoices charge it, it has their average price. */
export function linesByArticle({ lines }: Invoiced): Map<string, InvoicedLine> {
  const groups = groupBy(lines, ({ article }) => article);
  return new Map([...groups].map(([code, group]) => [code, mergeAtAveragePrice(group)]));
}

export const isHigherPrice = (price: UnitPrice, limit: UnitPrice): boolean => !isAtMost(price.amount, limit.amount);

/**
 * Returns a function that finds what members pay for an article: the invoiced price, but at most the list price, with
 * the invoiced rate of tax. An article that is not invoiced yet has its agreed price.
 */
export function createMemberPriceLookup(round: Round): (article: Article) => Omit<InvoicedLine, 'quantity'> {
  const invoiced = linesByArticle(combineInvoices(...papersBeforeReturns(round).values()));
  const findPrice = (article: Article): InvoicedLine => {
    const line = invoiced.get(article.code);
    const listPrice = listPriceOf(article);
    if (!line) return agreedLine(round, article);
    return isHigherPrice(line.unitPrice, listPrice) ? { ...line, unitPrice: listPrice } : line;
  };
  const prices = new Map<Article, InvoicedLine>();
  return (article) => getOrAdd(prices, article, () => findPrice(article));
}
