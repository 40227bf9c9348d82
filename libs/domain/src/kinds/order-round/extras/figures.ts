// The prices and differences that a second officer has to see before they are billed.
import { Decimal, groupBy, money, oncePerState, partId, sumDecimalsBy } from '@jointly/kernel';
import type { EnterpriseId, Money, PersonId } from '@jointly/kernel';
import { getOrThrow } from '../../../framework/get-or-throw';
import type { UnitPrice } from '../../../framework/price';
import type { RoundData } from '../events';
import { listPriceOf, minorAt, type Article } from '../price-list/article';
import type { Articles } from '../price-list/price-list';
import { membersPrices } from '../rules/invoice';
import { receivedOf, takenBy, takenInAll } from '../rules/quantities';
import { mostToTake } from '../rules/weighing';
import { takersIn, type Round, type RoundExtra } from '../state';
import { sharesCharges, stockCodeOf } from './articles';

interface Taker {
  readonly enterpriseId: EnterpriseId;
  /** Below zero for empties. */
  readonly quantity: string;
}

export interface RoundFigure {
  readonly kind: RoundData<'RoundFigureAccepted'>['kind'];
  /** It changes with anything that is shown. */
  readonly key: string;
  readonly article: Article;
  readonly listPrice: UnitPrice | undefined;
  readonly takers: readonly Taker[];
  readonly taken: string;
  readonly received: string | undefined;
  readonly quantity: string;
  readonly amount: Money;
  /** Those who changed it since the last billing. */
  readonly recorders: readonly PersonId[];
  readonly acceptors: readonly PersonId[];
}

type Stated = Omit<RoundFigure, 'key' | 'recorders' | 'acceptors'>;

const listTakings = (round: Round) =>
  takersIn(round).flatMap((basket) =>
    [...takenBy(round, basket)].flatMap(([code, quantity]) =>
      quantity === '0' ? [] : { code, enterpriseId: basket.enterpriseId, quantity },
    ),
  );

const listReturns = ({ empties }: Round, code: string): Taker[] =>
  [...(empties?.sortBy((_lines, member) => member) ?? [])].flatMap(([enterpriseId, lines]) => {
    const { quantity = '0' } = lines.get(code) ?? {};
    return quantity === '0' ? [] : { enterpriseId, quantity: `-${quantity}` };
  });

function priceFigure(
  round: Round,
  articles: Articles,
  { code, basedOn }: RoundExtra,
  takers: readonly Taker[],
): Stated {
  const article = getOrThrow(articles, code);
  const listed = articles.get(basedOn ?? '');
  const taken = sumDecimalsBy(takers, ({ quantity }) => quantity).toFixed();
  return {
    kind: 'PRICE',
    article,
    listPrice: listed && listPriceOf(listed),
    takers: [...takers, ...listReturns(round, code)],
    taken,
    received: undefined,
    quantity: taken,
    amount: money(minorAt(listPriceOf(article), taken), round.currency),
  };
}

function listStated(round: Round, articles: Articles): Stated[] {
  const overdrawn = [...takenInAll(round)].filter(
    ([code, taken]) =>
      sharesCharges(round, code) && taken.gt(mostToTake(getOrThrow(articles, code), receivedOf(round, code))),
  );
  if (overdrawn.length === 0 && !round.extras) return [];
  const takings = listTakings(round);
  const byCode = groupBy(takings, ({ code }) => code);
  const byStock = groupBy(takings, ({ code }) => stockCodeOf(round, code));
  const priceOf = membersPrices(round);
  const prices = [...(round.extras?.values() ?? [])].map((extra) =>
    priceFigure(round, articles, extra, byCode.get(extra.code) ?? []),
  );
  const differences = overdrawn.map(([code, taken]): Stated => {
    const article = getOrThrow(articles, code);
    const received = receivedOf(round, code);
    const quantity = new Decimal(taken).minus(received).toFixed();
    const amount = money(minorAt(priceOf(article).unitPrice, quantity), round.currency);
    const figures = { taken: taken.toFixed(), received, quantity, amount };
    return { kind: 'DIFFERENCE', article, listPrice: undefined, takers: byStock.get(code) ?? [], ...figures };
  });
  return [...prices.filter(({ takers }) => takers.length > 0), ...differences];
}

function keyOf({ roundId, extras }: Round, { kind, article, received, takers }: Stated): string {
  const { code, name, unit, taxRate, deposit, depositTaxRate } = article;
  const prices = [listPriceOf(article).amount, taxRate, deposit?.amount, depositTaxRate, extras?.get(code)?.source];
  const quantities = takers.map(({ enterpriseId, quantity }) => [enterpriseId, quantity]);
  return partId('figure', roundId, JSON.stringify([kind, code, name, unit, prices, received, quantities]));
}

/** Whether it still needs somebody after these people have accepted it. Nobody accepts their own entry. */
export function staysOpen({ recorders, acceptors }: RoundFigure, ...more: PersonId[]): boolean {
  const all = [...acceptors, ...more];
  return all.length === 0 || recorders.some((recorder) => all.every((person) => person === recorder));
}

/** If two people changed a figure, each of them can accept what the other did. */
export function mayAccept(figure: RoundFigure, person: PersonId): boolean {
  const { recorders, acceptors } = figure;
  return !acceptors.includes(person) && (!staysOpen(figure, person) || recorders.length > 1);
}

/** The figures that nobody else has accepted as they stand now. */
export const figuresToAccept = oncePerState((round: Round, articles: Articles): RoundFigure[] =>
  (round.receipt && round.isUnbilled ? listStated(round, articles) : [])
    .map((stated) => {
      const key = keyOf(round, stated);
      const accepted = round.accepted?.get(`${stated.kind} ${stated.article.code}`);
      const recorders = round.recorders?.get(stated.article.code) ?? [];
      return { ...stated, key, recorders, acceptors: accepted?.key === key ? accepted.by : [] };
    })
    .filter((figure) => staysOpen(figure)),
);
