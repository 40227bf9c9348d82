// Computes what is shown of a basket from the state of its round.
import { sumBy } from 'es-toolkit';
import {
  agreedBy,
  allottedTo,
  basketValue,
  isInOrder,
  limitWithTax,
  listPriceOf,
  membersPrices,
  minorAt,
  plannedFor,
  takenBy,
  type Basket,
  type BasketLine,
  type Sums,
} from '@jointly/domain';
import { Decimal, indexBy, money, type Currency } from '@jointly/kernel';
import type { BasketStatus } from './basket-shapes';
import type { LoadedRound } from './reading';

export function shownSums(
  { goods, freight, fee, other = 0, tax, total, covered, alone, saving }: Sums,
  currency: Currency,
) {
  const amounts = Object.entries({ goods, freight, fee, other, tax, total, covered }).map(([name, minor]) => [
    name,
    money(minor, currency),
  ]);
  const ifCovered = (minor: number) => (covered > 0 ? money(minor, currency) : null);
  const coverage = goods > 0 ? new Decimal(covered).div(goods).toDecimalPlaces(6).toFixed() : null;
  return { ...(Object.fromEntries(amounts) as object), alone: ifCovered(alone), saving: ifCovered(saving), coverage };
}

export function basketStatus(basket: Basket | undefined): BasketStatus {
  if (!basket) return 'NO_ANSWER';
  return basket.leftOut ? 'LEFT_OUT' : basket.lines.length > 0 ? 'FILLED' : 'EMPTY';
}

const beforeOrder = { allotted: null, planned: null, taken: null, unsigned: null };

function wantedLines({ articles }: LoadedRound, lines: readonly BasketLine[]) {
  return lines.map(({ article: code, quantity, most = quantity }) => {
    const article = articles.get(code)!;
    return { article, quantity, most, ...beforeOrder, unitPrice: listPriceOf(article) };
  });
}

function orderedLines({ round, articles }: LoadedRound, basket: Basket, priceOf: ReturnType<typeof membersPrices>) {
  const [wanted, agreed] = [indexBy(basket.lines, 'article'), agreedBy(round, basket.enterpriseId)];
  return [...takenBy(round, basket)].map(([code, taken]) => {
    const { quantity, most = quantity } = wanted.get(code) ?? { quantity: '0' };
    const [article, member] = [articles.get(code)!, basket.enterpriseId];
    // The tier that others reached is shown only to a member that pays it.
    const unitPrice = taken === '0' ? listPriceOf(article) : priceOf(article).unitPrice;
    const [allotted, planned] = [allottedTo(round, member, code), plannedFor(round, member, code)];
    const unsigned = Decimal.max(0, new Decimal(taken).minus(agreed(code))).toFixed();
    return { article, quantity, most, allotted, planned, taken, unsigned, unitPrice };
  });
}

const basketLimits = ({ round, articles }: LoadedRound, lines: readonly BasketLine[]) => ({
  limit: money(basketValue(round, articles, lines).limit, round.currency),
  limitWithTax: limitWithTax(round, articles, lines),
});

type Priced = ReturnType<typeof wantedLines | typeof orderedLines>[number];

function contentWith(loaded: LoadedRound, wanted: readonly BasketLine[], priced: readonly Priced[]) {
  const { currency } = loaded.round;
  const lines = priced.map((line) => ({
    ...line,
    amount: money(minorAt(line.unitPrice, line.taken ?? line.quantity), currency),
  }));
  const withPriceAlone = lines.filter(({ article }) => article.priceAlone);
  const saved = sumBy(
    withPriceAlone,
    (line) => minorAt(line.article.priceAlone!, line.taken ?? line.quantity) - line.amount.minor,
  );
  const goods = money(
    sumBy(lines, ({ amount }) => amount.minor),
    currency,
  );
  return {
    lines,
    goods,
    ...basketLimits(loaded, wanted),
    savingOnGoods: withPriceAlone.length > 0 ? money(saved, currency) : null,
  };
}

/** The lines and sums of a basket before the order. */
export const draftBasket = (loaded: LoadedRound, lines: readonly BasketLine[]) =>
  contentWith(loaded, lines, wantedLines(loaded, lines));

/** Makes the function that gives the lines and sums of any basket of the round. */
export function basketContents(loaded: LoadedRound) {
  const priceOf = membersPrices(loaded.round, loaded.articles);
  return (basket: Basket | undefined) =>
    basket && loaded.round.order && (loaded.round.handOuts.has(basket.enterpriseId) || isInOrder(basket))
      ? contentWith(loaded, basket.lines, orderedLines(loaded, basket, priceOf))
      : draftBasket(loaded, basket?.lines ?? []);
}
