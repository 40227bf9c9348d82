// Calculates the order that follows from the members' baskets, and the most that a basket can cost. The supplier sells
// whole cases. Each line of a basket has the quantity that the member wants, and the `most` that it accepts to help
// fill a case. Plain numbers are amounts in minor units.
import { Decimal, getOrAdd, money, orThrow, sumMinor, type Money } from '@jointly/kernel';
import { buildFeeLine } from '../../../billing/member-bill';
import { sumDecimalTexts } from '../../../framework/decimal-texts';
import { getOrThrow } from '../../../framework/get-or-throw';
import { sumWithTax } from '../../../invoices/content';
import { unitPriceAt } from '../../../parts/tiers';
import type { SupplyTerms } from '../agreement/events';
import type { BasketLine, OrderLine } from '../events/ordering';
import { listPriceOf, minorAt, type Article } from '../price-list/article';
import { indexArticles, type Articles } from '../price-list/price-list';
import { listCountingBaskets, type Round } from '../state';
import type { RoundData } from '../events';
import { cutToLimits } from './article-limits';

/** What all baskets want of an article, and the most that they accept. */
export interface ArticleDemand {
  readonly wanted: Decimal;
  readonly accepted: Decimal;
}

export function sumArticleDemands(round: Pick<Round, 'baskets'>): Map<string, ArticleDemand> {
  const linesByCode = new Map<string, BasketLine[]>();
  for (const { lines } of listCountingBaskets(round))
    for (const line of lines) getOrAdd(linesByCode, line.article, () => []).push(line);
  const sumLines = (lines: readonly BasketLine[]): ArticleDemand => ({
    wanted: sumDecimalTexts(lines.map(({ quantity }) => quantity)),
    accepted: sumDecimalTexts(lines.map(({ quantity, most = quantity }) => most)),
  });
  return new Map([...linesByCode].map(([code, lines]) => [code, sumLines(lines)]));
}

/** The whole cases within an article's limit. With cases of 4, a limit of 10 allows 8. */
export const mostToOrder = ({ limit, caseSize }: Article): Decimal =>
  new Decimal(limit ?? Infinity).divToInt(caseSize).times(caseSize);

/**
 * The full cases that members want. One more is ordered if they want a part of it, and accept at least the share
 * `fillFrom` of it. With cases of 12 and a `fillFrom` of 0.5, a demand of 17 orders 12, and a demand of 18 orders 24.
 * The result stays within the article's limit.
 */
export function orderedQuantity(article: Article, demand: ArticleDemand | undefined, fillFrom: string): Decimal {
  if (!demand) return new Decimal(0);
  const { caseSize } = article;
  const { wanted, accepted } = demand;
  const fullCases = wanted.divToInt(caseSize).times(caseSize);
  const wantsPartOfCase = wanted.gt(fullCases);
  const neededToFillCase = new Decimal(caseSize).times(fillFrom);
  const acceptsEnoughOfCase = accepted.minus(fullCases).gte(neededToFillCase);
  const needed = wantsPartOfCase && acceptsEnoughOfCase ? fullCases.plus(caseSize) : fullCases;
  return Decimal.min(needed, mostToOrder(article));
}

/**
 * Returns the freight of an order whose goods have this value. An empty order has none, nor has one that reaches
 * `freeFrom`.
 */
export function freightFor({ freight, freeFrom }: SupplyTerms, goods: number): number {
  if (goods === 0) return 0;
  const isFree = freeFrom && goods >= freeFrom.minor;
  return isFree ? 0 : freight.minor;
}

/** The deposit on a quantity, if the article has one. */
export const depositAmounts = (
  { deposit, depositTaxRate = '0' }: Pick<Article, 'deposit' | 'depositTaxRate'>,
  quantity: string,
) => (deposit ? [{ minor: minorAt(deposit, quantity), taxRate: depositTaxRate }] : []);

export const depositsOn = (articles: Articles, lines: readonly Pick<OrderLine, 'article' | 'quantity'>[]) =>
  lines.flatMap(({ article, quantity }) => depositAmounts(getOrThrow(indexArticles(articles), article), quantity));

export type OrderFigures = Readonly<Omit<RoundData<'RoundOrderPlaced'>, 'roundId' | 'agreementId'>>;

/**
 * The order that the baskets lead to, in the order of the price list.
 * @param roundUp the articles of which a case is ordered however little of it members accept
 */
export function calculateRoundOrder(
  round: Round,
  articles: Articles,
  demands: ReadonlyMap<string, ArticleDemand>,
  roundUp: readonly string[] = [],
): OrderFigures {
  return priceOrderQuantities(round, articles, demands, (article) => {
    const fillFrom = roundUp.includes(article.code) ? '0' : round.terms.fillFrom;
    return orderedQuantity(article, demands.get(article.code), fillFrom);
  });
}

/** Builds the order with the quantities that `chooseQuantity` returns, each at the price tier that it reaches. */
export function priceOrderQuantities(
  { terms, currency }: Round,
  articles: Articles,
  demands: ReadonlyMap<string, ArticleDemand>,
  chooseQuantity: (article: Article) => Decimal,
): OrderFigures {
  const lines = [...articles.values()].flatMap((article) => {
    const quantity = chooseQuantity(article);
    if (quantity.isZero()) return [];
    // The rest is the part of the ordered quantity that no member accepts.
    const rest = Decimal.max(0, quantity.minus(demands.get(article.code)?.accepted ?? 0)).toFixed();
    return {
      article: article.code,
      quantity: quantity.toFixed(),
      unitPrice: orThrow(unitPriceAt(article.tiers, quantity), 'the price tier of an ordered quantity'),
      rest,
    };
  });
  const amounts = lines.map(({ article, unitPrice, quantity }) => ({
    minor: minorAt(unitPrice, quantity),
    taxRate: getOrThrow(articles, article).taxRate,
  }));
  const goods = sumMinor(amounts);
  const freight = freightFor(terms, goods);
  const amountsWithCharges = [
    ...amounts,
    ...depositsOn(articles, lines),
    { minor: freight, taxRate: terms.freightTaxRate },
  ];
  const total = sumWithTax(amountsWithCharges);
  return { lines, goods: money(goods, currency), freight: money(freight, currency), total: money(total, currency) };
}

const atListPrices = (articles: Articles, lines: readonly BasketLine[]) =>
  lines.map(({ article: code, quantity }) => {
    const article = getOrThrow(indexArticles(articles), code);
    return { minor: minorAt(listPriceOf(article), quantity), taxRate: article.taxRate };
  });

export const valueAtListPrices = (articles: Articles, lines: readonly BasketLine[]): number =>
  sumMinor(atListPrices(articles, lines));

/** The parts of the most that a basket can cost: its goods, all the freight, the fee on both, and the deposits. */
export function highestAmounts(round: Round, articles: Articles, lines: readonly BasketLine[]) {
  if (lines.length === 0) return [];
  const { terms } = round;
  const accepted = lines.map(({ article, quantity, most = quantity }) => ({ article, quantity: most }));
  const costs = [...atListPrices(articles, accepted), { minor: terms.freight.minor, taxRate: terms.freightTaxRate }];
  return [...costs, buildFeeLine(sumMinor(costs), round), ...depositsOn(articles, accepted)];
}

/** The most that a basket can cost without tax. */
export const basketLimit = (round: Round, articles: Articles, lines: readonly BasketLine[]): number =>
  sumMinor(highestAmounts(round, articles, cutToLimits(articles, lines)));

/** A basket's quantities at list prices, and its limit. */
export const basketValue = (round: Round, articles: Articles, lines: readonly BasketLine[]) => ({
  goods: valueAtListPrices(articles, cutToLimits(articles, lines)),
  limit: basketLimit(round, articles, lines),
});

/** The most that a basket can cost, with tax. */
export const limitWithTax = (round: Round, articles: Articles, lines: readonly BasketLine[]): Money =>
  money(sumWithTax(highestAmounts(round, articles, cutToLimits(articles, lines))), round.currency);

/** Whether members pay ahead, except for the amount that their good record of payments allows them to owe. */
export const isWaivedByRecord = ({ terms }: Round): boolean => terms.paidAhead && terms.waivedForGoodRecord === true;
