// Computes what is shown of a basket from the state of its round. Before the order, a basket has the lines that the
// member wants, at list prices. After the order, it has what the member takes, at the prices that the order reached.
// basket-shapes.ts describes each field.
import { mapValues, once, sum } from 'es-toolkit';
import {
  allottedTo,
  basketLimit,
  isInOrder,
  limitWithTax,
  listPriceOf,
  createMemberPriceLookup,
  minorAt,
  plannedFor,
  listTakenQuantities,
  createUnsignedMeter,
  type Article,
  type Basket,
  type BasketLine,
  type Sums,
} from '@jointly/domain';
import { Decimal, indexBy, money, sumAmounts, type Currency, type Money } from '@jointly/kernel';
import type { BasketStatus } from './basket-shapes';
import { requireListedArticle, type LoadedRound } from './reading';

export const asMoney = (amounts: Readonly<Record<string, number>>, currency: Currency) =>
  mapValues(amounts, (minor) => money(minor, currency));

export function toShownSums({ alone, saving, ...sums }: Sums, currency: Currency) {
  const { goods, covered } = sums;
  const ifCovered = (minor: number) => (covered > 0 ? money(minor, currency) : null);
  const coverage = goods > 0 ? new Decimal(covered).div(goods).toDecimalPlaces(6).toFixed() : null;
  return { ...asMoney({ other: 0, ...sums }, currency), alone: ifCovered(alone), saving: ifCovered(saving), coverage };
}

export function basketStatus(basket: Basket | undefined): BasketStatus {
  if (!basket) return 'NO_ANSWER';
  if (basket.leftOut) return 'LEFT_OUT';
  return basket.lines.length > 0 ? 'FILLED' : 'EMPTY';
}

const beforeOrder = { allotted: null, planned: null, taken: null, unsigned: null };

function listWantedLines({ articles }: LoadedRound, lines: readonly BasketLine[]) {
  return lines.map(({ article: code, quantity, most = quantity }) => {
    const article = requireListedArticle(articles, code);
    return { article, quantity, most, ...beforeOrder, unitPrice: listPriceOf(article) };
  });
}

function listOrderedLines(
  { round, articles }: LoadedRound,
  basket: Basket,
  findMembersPrice: ReturnType<typeof createMemberPriceLookup>,
) {
  const wanted = indexBy(basket.lines, 'article');
  const calculateUnsigned = createUnsignedMeter(round, basket.enterpriseId);
  return [...listTakenQuantities(round, basket)].map(([code, taken]) => {
    const { quantity, most = quantity } = wanted.get(code) ?? { quantity: '0' };
    const article = requireListedArticle(articles, code);
    const member = basket.enterpriseId;
    // The tier that others reached is shown only to a member that pays it.
    const unitPrice = taken === '0' ? listPriceOf(article) : findMembersPrice(article).unitPrice;
    const allotted = allottedTo(round, member, code);
    const planned = plannedFor(round, member, code);
    const unsigned = calculateUnsigned(code, taken).toFixed();
    return { article, quantity, most, allotted, planned, taken, unsigned, unitPrice };
  });
}

interface ValuedLine {
  readonly article: Article;
  readonly quantity: string;
  readonly amount: Money;
}

/** What these lines cost less than alone. Null if none has a price alone. */
export function calculateSavingOnLines(lines: readonly ValuedLine[], currency: Currency): Money | null {
  const savings: number[] = [];
  for (const { article, quantity, amount } of lines)
    if (article.priceAlone) savings.push(minorAt(article.priceAlone, quantity) - amount.minor);
  return savings.length > 0 ? money(sum(savings), currency) : null;
}

/** The same for the lines whose price alone has evidence. Only these count in results. */
export function calculateProvenSavingOnLines(
  lines: readonly ValuedLine[],
  { basis, unprovenArticles, currency }: LoadedRound['round'],
): Money | null {
  if (basis !== 'STANDALONE') return null;
  return calculateSavingOnLines(
    lines.filter(({ article }) => !unprovenArticles?.includes(article.code)),
    currency,
  );
}

type PricedLine = ReturnType<typeof listWantedLines | typeof listOrderedLines>[number];

/** Each figure is computed when it is read, since a list of all baskets asks for few of them. */
function createContent(
  { round, articles }: LoadedRound,
  wanted: readonly BasketLine[],
  priceLines: () => PricedLine[],
) {
  const { currency } = round;
  const lines = once(() =>
    priceLines().map((line) => ({
      ...line,
      amount: money(minorAt(line.unitPrice, line.taken ?? line.quantity), currency),
    })),
  );
  const listChargedLines = () => lines().map((line) => ({ ...line, quantity: line.taken ?? line.quantity }));
  return {
    get lines() {
      return lines();
    },
    get goods() {
      return money(sumAmounts(lines()), currency);
    },
    get limit() {
      return money(basketLimit(round, articles, wanted), currency);
    },
    get limitWithTax() {
      return limitWithTax(round, articles, wanted);
    },
    get savingOnGoods() {
      return calculateSavingOnLines(listChargedLines(), currency);
    },
    get provenSavingOnGoods() {
      return calculateProvenSavingOnLines(listChargedLines(), round);
    },
  };
}

/** The lines and sums of a basket before the order. */
export const draftBasket = (loaded: LoadedRound, lines: readonly BasketLine[]) =>
  createContent(loaded, lines, () => listWantedLines(loaded, lines));

/** Makes the function that gives the lines and sums of any basket of the round. */
export function basketContents(loaded: LoadedRound) {
  const findMembersPrice = createMemberPriceLookup(loaded.round);
  const { order, handOuts } = loaded.round;
  return (basket: Basket | undefined) => {
    const getsGoods = basket && order && (handOuts.has(basket.enterpriseId) || isInOrder(basket));
    if (!getsGoods) return draftBasket(loaded, basket?.lines ?? []);
    return createContent(loaded, basket.lines, () => listOrderedLines(loaded, basket, findMembersPrice));
  };
}
