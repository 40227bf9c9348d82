// Computes what is shown of a basket from the state of its round. Before the order, a basket has the lines that the
// member wants, at list prices. After the order, it has what the member takes, at the prices that the order reached.
// basket-shapes.ts describes each field.
import { mapValues, once, sum } from 'es-toolkit';
import {
  basketLimit,
  calculateMostToPay,
  cutToLimit,
  isInOrder,
  limitWithTax,
  listPriceOf,
  createMemberPriceLookup,
  minorAt,
  listTakenQuantities,
  createUnsignedMeter,
  type Article,
  type Basket,
  type BasketLine,
  type Sums,
} from '@jointly/domain';
import { Decimal, indexBy, money, sumAmounts, type Currency, type Money } from '@jointly/kernel';
import type { BasketStatus } from './basket-shapes';
import { OrderedLine, type OrderedBasket } from './ordered-line';
import { requireListedArticle, type LoadedRound } from './reading';

/** Turns each amount of a record from minor units into money. */
export const asMoney = (amounts: Readonly<Record<string, number>>, currency: Currency) =>
  mapValues(amounts, (minor) => money(minor, currency));

/**
 * Turns the sums of a bill into money, and adds `coverage`: the share of the goods that have a price alone. A price
 * alone is what a member would pay without the association. `covered` is the amount of those goods. If it is zero,
 * there is nothing to compare, so `alone` and `saving` are null.
 */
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

const quantitiesBeforeOrder = {
  allotted: null,
  planned: null,
  taken: null,
  unsigned: null,
  returned: null,
  free: null,
};

/**
 * The lines of a basket before the order. `most` is the largest quantity that the member accepts. `kept` is what it
 * gets, and `charged` is what it pays for. Until the order, both are the wanted quantity, cut to the article's limit.
 */
function listWantedLines({ round, articles }: LoadedRound, lines: readonly BasketLine[]) {
  return lines.map(({ article: code, quantity, most = quantity }) => {
    const article = requireListedArticle(articles, code);
    const kept = cutToLimit(article, quantity);
    const unitPrice = listPriceOf(article);
    const amount = money(minorAt(unitPrice, kept), round.currency);
    return { article, quantity, most, kept, charged: kept, unitPrice, amount, ...quantitiesBeforeOrder };
  });
}

/** The lines of a basket after the order, with the quantities that the member was allotted and takes. */
function listOrderedLines(
  { round, articles }: LoadedRound,
  basket: Basket,
  findMembersPrice: OrderedBasket['findMembersPrice'],
) {
  const wantedLines = indexBy(basket.lines, 'article');
  const member = basket.enterpriseId;
  const orderedBasket = { round, member, findMembersPrice, calculateUnsigned: createUnsignedMeter(round, member) };
  return [...listTakenQuantities(round, basket)].map(
    ([code, taken]) =>
      new OrderedLine(orderedBasket, requireListedArticle(articles, code), taken, wantedLines.get(code)),
  );
}

interface ValuedLine {
  readonly article: Article;
  readonly quantity: string;
  readonly amount: Money;
}

/** Calculates how much less these lines cost than at their prices alone. Null if no line has a price alone. */
export function calculateSavingOnLines(lines: readonly ValuedLine[], currency: Currency): Money | null {
  const savings: number[] = [];
  for (const { article, quantity, amount } of lines)
    if (article.priceAlone) savings.push(minorAt(article.priceAlone, quantity) - amount.minor);
  return savings.length > 0 ? money(sum(savings), currency) : null;
}

/** Calculates the saving on only the lines whose price alone has evidence. Only this saving counts in results. */
export function calculateProvenSavingOnLines(
  lines: readonly ValuedLine[],
  { basis, unprovenArticles, currency }: LoadedRound['round'],
): Money | null {
  // STANDALONE means that the prices alone come from an independent quote or price list.
  if (basis !== 'STANDALONE') return null;
  return calculateSavingOnLines(
    lines.filter(({ article }) => !unprovenArticles?.includes(article.code)),
    currency,
  );
}

type PricedLine = ReturnType<typeof listWantedLines | typeof listOrderedLines>[number];

/**
 * Builds the lines and sums of a basket. Each figure is a getter that is computed only when it is read, since a list of
 * all baskets asks for few of the figures.
 */
function createContent(
  { round, articles }: LoadedRound,
  wantedLines: readonly BasketLine[],
  priceLines: () => PricedLine[],
) {
  const { currency } = round;
  const lines = once(priceLines);
  const listKeptLines = () => lines().map(({ article, kept, amount }) => ({ article, quantity: kept, amount }));
  return {
    get lines() {
      return lines();
    },
    get goods() {
      return money(sumAmounts(lines()), currency);
    },
    get limit() {
      return money(basketLimit(round, articles, wantedLines), currency);
    },
    get limitWithTax() {
      return limitWithTax(round, articles, wantedLines);
    },
    get mostToPay() {
      return calculateMostToPay(round, articles, wantedLines);
    },
    get savingOnGoods() {
      return calculateSavingOnLines(listKeptLines(), currency);
    },
    get provenSavingOnGoods() {
      return calculateProvenSavingOnLines(listKeptLines(), round);
    },
  };
}

/** The lines and sums of a basket before the order. */
export const draftBasket = (loadedRound: LoadedRound, lines: readonly BasketLine[]) =>
  createContent(loadedRound, lines, () => listWantedLines(loadedRound, lines));

/** Makes the function that gives the lines and sums of any basket of the round. */
export function basketContents(loadedRound: LoadedRound) {
  const getPriceLookup = once(() => createMemberPriceLookup(loadedRound.round));
  const findMembersPrice = (article: Article) => getPriceLookup()(article);
  const { order, handOuts } = loadedRound.round;
  return (basket: Basket | undefined) => {
    if (!basket) return draftBasket(loadedRound, []);
    const { enterpriseId, lines } = basket;
    if (!order) return draftBasket(loadedRound, lines);
    const getsGoods = handOuts.has(enterpriseId) || isInOrder(basket);
    if (!getsGoods) return draftBasket(loadedRound, lines);
    return createContent(loadedRound, lines, () => listOrderedLines(loadedRound, basket, findMembersPrice));
  };
}
