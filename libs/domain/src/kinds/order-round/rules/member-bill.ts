// Calculates what one member pays in a round, and what it saves over buying alone. Amounts are in minor units.
import { Decimal, sumMinor } from '@jointly/kernel';
import { addTax, buildFeeLine } from '../../../billing/member-bill';
import { getOrThrow } from '../../../framework/get-or-throw';
import { describeQuantityParts, type BilledLine } from '../../../invoices/content';
import { prorate } from '../../../parts/tax';
import type { Sums } from '../events/billing';
import { isDepositOnly, sharesCharges } from '../extras/articles';
import { minorAt, type Article } from '../price-list/article';
import { indexArticles, type Articles } from '../price-list/price-list';
import type { Basket, MemberBill, Round } from '../state';
import { listTakenQuantities, getChargedQuantity, getKeptQuantity, withoutFreePart } from './quantities';
import { mergeBilledLines, reverseBilledLine } from '../../../billing/correction';
import { createMemberPriceLookup } from './invoice';
import { depositAmounts } from './order';
import { reliefLines } from './relief';
import { countReturned, listReturnsOf } from './returns';

export const noSums: Sums = { goods: 0, freight: 0, fee: 0, tax: 0, total: 0, covered: 0, alone: 0, saving: 0 };

/** A line for goods. Unlike a line for freight or the fee, it always names an article and a quantity. */
export type GoodsLine = BilledLine & { readonly code: string; readonly quantity: string };

/** Returns a function that prices the goods that a member takes. It finds the invoiced prices once for all members. */
export function createBasketPricer(round: Round, articles: Articles): (basket: Basket) => GoodsLine[] {
  const findPrice = createMemberPriceLookup(round);
  const articlesByCode = indexArticles(articles);
  return (basket) => {
    const lines: GoodsLine[] = [];
    for (const [code, quantity] of listTakenQuantities(round, basket)) {
      if (quantity === '0') continue;
      const article = getOrThrow(articlesByCode, code);
      const { name, unit } = article;
      const { unitPrice, taxRate } = findPrice(article);
      const minor = minorAt(unitPrice, withoutFreePart(round, basket.enterpriseId, code, quantity));
      lines.push({ kind: 'GOODS', code, name, quantity, unit, unitPrice: unitPrice.amount, minor, taxRate });
    }
    return lines;
  };
}

/** Keeps the goods that came with this round's delivery. Only they bear freight and the supplier's other charges. */
export const keepDeliveredGoods = (round: Round, goods: readonly GoodsLine[]): GoodsLine[] =>
  goods.filter(({ code }) => sharesCharges(round, code));

/** Builds the line for the deposit on a quantity. An article without a deposit gets none. */
function buildDepositLines(article: Article, quantity: string, kind: 'DEPOSIT' | 'EMPTIES'): BilledLine[] {
  const { code, name, unit, deposit } = article;
  if (!deposit) return [];
  const unitPrice = deposit.amount;
  return depositAmounts(article, quantity).map(({ minor, taxRate }) => ({
    kind,
    code,
    name,
    quantity,
    unit,
    unitPrice,
    minor,
    taxRate,
  }));
}

/** Builds the negative lines that pay back the deposits on the empties that the member returned. */
function buildEmptiesLines({ empties }: Round, articles: Articles, { enterpriseId }: Basket): BilledLine[] {
  const returnedEmpties = empties?.get(enterpriseId)?.sortBy((_line, code) => code) ?? [];
  return [...returnedEmpties]
    .flatMap(([code, { quantity }]) => buildDepositLines(getOrThrow(articles, code), quantity, 'EMPTIES'))
    .map(reverseBilledLine);
}

interface MemberCharges {
  readonly goodsLines: readonly GoodsLine[];
  /** The member's part of the freight. */
  readonly freight: number;
  /** Its parts of the suppliers' lines that are no articles, such as packaging or a discount. */
  readonly sharedLines: readonly BilledLine[];
}

/** Lists all that the member is charged, before a relief and returned empties. */
function listChargedLines(round: Round, articles: Articles, charges: MemberCharges, fee: BilledLine): BilledLine[] {
  const { goodsLines, freight, sharedLines } = charges;
  const articlesByCode = indexArticles(articles);
  const depositLines = goodsLines
    .filter(({ code }) => articlesByCode.get(code)?.deposit)
    .flatMap(({ code, quantity }) => buildDepositLines(getOrThrow(articlesByCode, code), quantity, 'DEPOSIT'));
  return [
    ...goodsLines,
    ...depositLines,
    { kind: 'FREIGHT', minor: freight, taxRate: round.terms.freightTaxRate },
    ...sharedLines,
    fee,
  ];
}

/** Takes the goods that went back off a member's lines, and states what is free. */
function listKeptGoods(round: Round, { enterpriseId }: Basket, goods: readonly GoodsLine[]): readonly GoodsLine[] {
  const returns = listReturnsOf(round, enterpriseId);
  if (returns.length === 0 && !round.receipt?.free) return goods;
  const returnedCodes = new Set(returns.map(({ article }) => article));
  return goods.flatMap((line) => {
    if (!returnedCodes.has(line.code) && !round.receipt?.free?.has(line.code)) return line;
    const quantity = getKeptQuantity(round, enterpriseId, line.code);
    if (quantity === '0') return [];
    const charged = getChargedQuantity(round, enterpriseId, line.code);
    const { unitPrice: amount = '0' } = line;
    const parts = describeQuantityParts(Decimal.sub(quantity, charged), countReturned(returns, line.code));
    return { ...line, quantity, ...parts, minor: minorAt({ amount, currency: round.currency }, charged) };
  });
}

/** A member gets what the supplier credits. If that is not the goods' value, a line names article and credit note. */
function listWithheldLines({ invoices }: Round, articles: Articles, { enterpriseId }: Basket): BilledLine[] {
  return invoices.flatMap((paper) =>
    listReturnsOf({ invoices: [paper] }, enterpriseId).flatMap(({ article, withheld, taxRate }, _index, returns) => {
      const returnedQuantity = countReturned(returns, article).toFixed();
      const name = `${getOrThrow(articles, article).name.slice(0, 60)} (${paper.owed.number.slice(0, 30)})`;
      return withheld ? { kind: 'OTHER', name, returnedQuantity, minor: withheld.minor, taxRate } : [];
    }),
  );
}

/** Calculates the member's whole bill. Without goods, it has only the empties that the member returned. */
export function calculateMemberBill(
  round: Round,
  articles: Articles,
  basket: Basket,
  charges: MemberCharges,
): Omit<MemberBill, 'billingId'> {
  const goodsLines = listKeptGoods(round, basket, charges.goodsLines);
  const sharedLines = [...charges.sharedLines, ...listWithheldLines(round, articles, basket)];
  const goods = sumMinor(goodsLines);
  const sharedAmount = sumMinor(sharedLines);
  const deliveredLines = keepDeliveredGoods(round, goodsLines);
  const freight = deliveredLines.length > 0 ? charges.freight : 0;
  const fee = buildFeeLine(goods + freight + sharedAmount, round);
  const chargedLines = listChargedLines(round, articles, { goodsLines, freight, sharedLines }, fee);

  // A relief is a negative line. It takes off whatever exceeds the limit that the member accepted with its basket.
  const relief = reliefLines(round, articles, basket, chargedLines);
  // An article without a price, such as a crate, shows only its deposit.
  const shownLines = chargedLines.filter(({ kind, code }) => kind !== 'GOODS' || !isDepositOnly(round, code));
  const emptiesLines = buildEmptiesLines(round, articles, basket);
  const { lines, net, tax, total } = addTax(mergeBilledLines([...shownLines, ...relief, ...emptiesLines]), round);
  const otherCharges = net - goods - freight - fee.minor;

  // The surcharges are what the member pays on top of its delivered goods. They lower its saving.
  const reliefOnSharedLines = Math.min(-sumMinor(relief), Math.max(0, sharedAmount));
  const feeOnDelivered = buildFeeLine(sumMinor(deliveredLines) + freight + sharedAmount, round).minor;
  const surcharges = freight + feeOnDelivered + sharedAmount - reliefOnSharedLines;
  const sums = {
    goods,
    freight,
    fee: fee.minor,
    ...(otherCharges !== 0 && { other: otherCharges }),
    tax,
    total,
    ...calculateSaving(round, articles, deliveredLines, surcharges),
  };
  return { lines: mergeBilledLines(lines), sums };
}

/**
 * Calculates the saving over buying alone. Only goods with a proven price for buying alone count (`covered`), with
 * their proportional part of the surcharges: freight, fee and shared lines. If 80 of goods for 100 are covered and
 * would cost 95 alone, and the surcharges are 10, the saving is 95 - 80 - 8 = 7.
 */
function calculateSaving(round: Round, articles: Articles, goods: readonly GoodsLine[], surcharges: number) {
  const { covered, alone } = compareGoods(round, articles, goods);
  if (covered === 0) return { covered, alone: 0, saving: 0 };
  const coveredSurcharges = prorate(surcharges, covered, sumMinor(goods));
  return { covered, alone, saving: alone - covered - coveredSurcharges };
}

/** Adds up the goods that have a proven price alone: what they cost in the round (`covered`), and `alone`. */
export function compareGoods({ unprovenArticles = [] }: Round, articles: Articles, goods: readonly GoodsLine[]) {
  const articlesByCode = indexArticles(articles);
  let covered = 0;
  let alone = 0;
  for (const { code, quantity, minor } of goods) {
    const priceAlone = articlesByCode.get(code)?.priceAlone;
    if (!priceAlone || unprovenArticles.includes(code)) continue;
    covered += minor;
    alone += minorAt(priceAlone, quantity);
  }
  return { covered, alone };
}
