// Shares the free lines of an invoice among the members, by the value of their goods on that invoice.
import { pick, sumBy, xor } from 'es-toolkit';
import { allocate, Decimal, sumMinor } from '@jointly/kernel';
import { getOrThrow } from '../../../framework/get-or-throw';
import type { BilledLine } from '../../../invoices/content';
import type { RoundData } from '../events';
import { listPriceOf, minorAt } from '../price-list/article';
import type { Articles } from '../price-list/price-list';
import type { Round, SupplierInvoice } from '../state';
import { sharedLinesOf, standingPapers, type Invoiced } from './invoice';

type InvoiceWeights = NonNullable<RoundData<'RoundBilled'>['invoiceWeights']>;

const articlesOn = ({ lines }: Invoiced): string[] => lines.map(({ article }) => article);

/** Makes the function that picks a member's goods on an invoice. An invoice without goods is about all. */
function goodsOn(invoice: Invoiced): (goods: readonly BilledLine[]) => BilledLine[] {
  const codes = new Set(articlesOn(invoice));
  return (goods) => goods.filter(({ code }) => codes.size === 0 || codes.has(code!));
}

const listValueOf = (goods: readonly BilledLine[], articles: Articles): number =>
  sumBy(goods, ({ code = '', quantity = '0' }) => minorAt(listPriceOf(getOrThrow(articles, code)), quantity));

/** The weights that an earlier billing gave this invoice, or a voided one of the same supplier for the same articles. */
function findEarlierWeights({ billing, voidedSharings = [] }: Round, invoiceId: string, invoice: SupplierInvoice) {
  const isReplaced = ({ paper }: (typeof voidedSharings)[number]): boolean =>
    paper.owed.supplierId === invoice.owed.supplierId && xor(articlesOn(paper), articlesOn(invoice)).length === 0;
  const sharing = billing?.invoiceWeights?.find((billed) => billed.invoiceId === invoiceId);
  const earlier = sharing ?? voidedSharings.findLast(isReplaced);
  return earlier && pick(earlier, ['weights', 'listValues']);
}

/**
 * The weights of each invoice with shared lines. Later billings keep them, as they keep those of the freight.
 * @param goods the members' goods by the numbers of their baskets
 */
export function invoiceWeightsIn(
  round: Round,
  articles: Articles,
  goods: ReadonlyMap<number, readonly BilledLine[]>,
): InvoiceWeights {
  return [...standingPapers(round)].flatMap(([invoiceId, paper]) => {
    if (sharedLinesOf(paper).length === 0) return [];
    const pickGoods = goodsOn(paper);
    const baskets = Array.from({ length: round.numbered }, (_, at) => pickGoods(goods.get(at + 1) ?? []));
    const sharing = findEarlierWeights(round, invoiceId, paper) ?? {
      weights: baskets.map((lines) => sumMinor(lines)),
      listValues: baskets.map((lines) => listValueOf(lines, articles)),
    };
    return sharing.weights.some((weight) => weight > 0) ? { invoiceId, ...sharing } : [];
  });
}

/**
 * Makes the function that gives a basket's parts of the shared lines. They fall if it takes less than at first, but not
 * if a price falls.
 */
export function lineSharer(round: Round, articles: Articles, invoiceWeights: InvoiceWeights = []) {
  const papers = standingPapers(round);
  const sharings = invoiceWeights.flatMap(({ invoiceId, weights, listValues }) => {
    const paper = papers.get(invoiceId)!;
    const pickGoods = goodsOn(paper);
    const valueOf = (goods: readonly BilledLine[]): number =>
      listValues ? listValueOf(pickGoods(goods), articles) : sumMinor(pickGoods(goods));
    const shares = weights.map((weight, at) => ({ id: String(at + 1), weight: new Decimal(weight) }));
    return sharedLinesOf(paper).map(({ name, amount, taxRate }) => {
      const parts = allocate(amount, shares, { action: String(round.number), line: name });
      return { name, taxRate, parts, firstValues: listValues ?? weights, valueOf };
    });
  });
  return (number: number, goods: readonly BilledLine[]): BilledLine[] =>
    sharings.flatMap(({ name, taxRate, parts, firstValues, valueOf }) => {
      const first = firstValues[number - 1];
      if (!first) return [];
      const part = new Decimal(parts.get(String(number))!.minor).times(Math.min(first, valueOf(goods))).div(first);
      return { kind: 'OTHER', name, minor: part.round().toNumber(), taxRate };
    });
}
