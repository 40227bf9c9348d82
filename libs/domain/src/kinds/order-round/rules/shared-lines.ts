// A free line is a line of a supplier's invoice that is no article, such as packaging or a discount. Members share it
// by the value of their goods on that invoice: of a discount of 30, members with goods for 600 and 400 get 18 and 12.
import { pick, range, sumBy, xor } from 'es-toolkit';
import { allocate, Decimal, orThrow, sumMinor } from '@jointly/kernel';
import { getOrThrow } from '../../../framework/get-or-throw';
import type { BilledLine } from '../../../invoices/content';
import type { RoundData } from '../events';
import { listPriceOf, minorAt } from '../price-list/article';
import { indexArticles, type Articles } from '../price-list/price-list';
import type { Round, SupplierInvoice } from '../state';
import { listSharedLines, papersBeforeReturns, type Invoiced } from './invoice';
import type { GoodsLine } from './member-bill';
import { createTieIds } from './ties';

/** For each invoice, the value of each basket's goods on it. The basket with the number 1 has the index 0. */
type InvoiceWeights = NonNullable<RoundData<'RoundBilled'>['invoiceWeights']>;

const listArticleCodes = ({ lines }: Invoiced): string[] => lines.map(({ article }) => article);

/**
 * Returns a function that picks those of a member's goods that an invoice charges. If the invoice has no goods, such as
 * a driver's bill, the function picks all goods.
 */
function createGoodsPicker(invoice: Invoiced): (goods: readonly GoodsLine[]) => GoodsLine[] {
  const codes = new Set(listArticleCodes(invoice));
  return (goods) => goods.filter(({ code }) => codes.size === 0 || codes.has(code));
}

const sumAtListPrices = (goods: readonly GoodsLine[], articles: Articles): number =>
  sumBy(goods, ({ code, quantity }) => minorAt(listPriceOf(getOrThrow(indexArticles(articles), code)), quantity));

/** Finds the weights that an earlier billing gave this invoice, or a voided one with the same supplier and articles. */
function findEarlierWeights({ billing, voidedSharings = [] }: Round, invoiceId: string, invoice: SupplierInvoice) {
  const isPredecessor = (voidedPaper: SupplierInvoice): boolean =>
    voidedPaper.owed.supplierId === invoice.owed.supplierId &&
    xor(listArticleCodes(voidedPaper), listArticleCodes(invoice)).length === 0;
  const earlierSharing =
    billing?.invoiceWeights?.find((sharing) => sharing.invoiceId === invoiceId) ??
    voidedSharings.findLast(({ paper }) => isPredecessor(paper));
  return earlierSharing && pick(earlierSharing, ['weights', 'listValues']);
}

/** Calculates the weights of each invoice that has shared lines. Later billings keep the weights of the first. */
export function calculateInvoiceWeights(
  round: Round,
  articles: Articles,
  goodsByBasketNumber: ReadonlyMap<number, readonly GoodsLine[]>,
): InvoiceWeights {
  const invoiceWeights: InvoiceWeights = [];
  for (const [invoiceId, paper] of papersBeforeReturns(round)) {
    if (listSharedLines(paper).length === 0) continue;
    const pickGoods = createGoodsPicker(paper);
    const basketGoods = range(1, round.numbered + 1).map((number) => pickGoods(goodsByBasketNumber.get(number) ?? []));
    const sharing = findEarlierWeights(round, invoiceId, paper) ?? {
      weights: basketGoods.map((goods) => sumMinor(goods)),
      listValues: basketGoods.map((goods) => sumAtListPrices(goods, articles)),
    };
    if (sharing.weights.some((weight) => weight > 0)) invoiceWeights.push({ invoiceId, ...sharing });
  }
  return invoiceWeights;
}

/** A free line, divided among the baskets. */
interface DividedLine {
  readonly name: string;
  readonly taxRate: string;
  /** In minor units. A basket whose goods have no value is left out. */
  readonly partsByBasketNumber: ReadonlyMap<number, number>;
  /** The value of each basket's goods when the line was first billed. */
  readonly firstValues: readonly number[];
  /** Values a member's present goods in the same way. */
  readonly valueGoods: (goods: readonly GoodsLine[]) => number;
}

function divideLines(
  round: Round,
  articles: Articles,
  paper: Invoiced,
  sharing: InvoiceWeights[number],
): DividedLine[] {
  const { weights, listValues } = sharing;
  const pickGoods = createGoodsPicker(paper);
  // Billings of earlier releases have no `listValues`. They compare the billed values.
  const valueGoods = (goods: readonly GoodsLine[]): number =>
    listValues ? sumAtListPrices(pickGoods(goods), articles) : sumMinor(pickGoods(goods));
  const baskets = weights.map((weight, index) => ({ number: index + 1, weight })).filter(({ weight }) => weight !== 0);
  const sharingNumbers = baskets.map(({ number }) => number);
  const tieIdOf = createTieIds(round, sharingNumbers);
  const shares = baskets.map(({ number, weight }) => ({ number, id: tieIdOf(number), weight: new Decimal(weight) }));
  return listSharedLines(paper).map(({ name, amount, taxRate }) => {
    const parts = allocate(amount, shares, { action: String(round.number), line: name });
    const partOf = (id: string) => orThrow(parts.get(id), 'a basket’s part of a shared line').minor;
    const partsByBasketNumber = new Map(shares.map(({ number, id }) => [number, partOf(id)]));
    return { name, taxRate, partsByBasketNumber, firstValues: listValues ?? weights, valueGoods };
  });
}

/**
 * Returns a function that gives a basket's parts of the shared lines. A part falls in proportion if the member takes
 * less than it was first billed for. It stays if only a price falls.
 */
export function createLineSharer(round: Round, articles: Articles, invoiceWeights: InvoiceWeights = []) {
  const papers = papersBeforeReturns(round);
  const dividedLines = invoiceWeights.flatMap((sharing) =>
    divideLines(round, articles, getOrThrow(papers, sharing.invoiceId), sharing),
  );
  return (basketNumber: number, goods: readonly GoodsLine[]): BilledLine[] =>
    dividedLines.flatMap(({ name, taxRate, partsByBasketNumber, firstValues, valueGoods }) => {
      const firstValue = firstValues[basketNumber - 1];
      if (!firstValue) return [];
      const fullPart = partsByBasketNumber.get(basketNumber) ?? 0;
      const presentValue = Math.min(firstValue, valueGoods(goods));
      const part = new Decimal(fullPart).times(presentValue).div(firstValue);
      return { kind: 'OTHER', name, minor: part.round().toNumber(), taxRate };
    });
}
