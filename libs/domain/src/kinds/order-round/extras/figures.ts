// Finds the "figures" that a second officer has to accept before members are billed. A figure of the kind PRICE is the
// price of an unlisted article (an "extra"). One of the kind DIFFERENCE says that members take more than arrived.
import { Decimal, groupBy, money, oncePerState, partId, sumDecimalsBy } from '@jointly/kernel';
import type { EnterpriseId, Money, PersonId } from '@jointly/kernel';
import { getOrThrow } from '../../../framework/get-or-throw';
import type { UnitPrice } from '../../../framework/price';
import type { RoundData } from '../events';
import { listPriceOf, minorAt, type Article } from '../price-list/article';
import type { Articles } from '../price-list/price-list';
import { createMemberPriceLookup } from '../rules/invoice';
import { getReceivedQuantity, listTakenQuantities, sumTakenQuantities } from '../rules/quantities';
import { mostToTake } from '../rules/weighing';
import { listTakerBaskets, type Round, type RoundExtra } from '../state';
import { sharesCharges, findStockCode } from './articles';
import { isByDeposit } from './deposits';

interface Taker {
  readonly enterpriseId: EnterpriseId;
  /** Below zero for empties. */
  readonly quantity: string;
}

export interface RoundFigure {
  readonly kind: RoundData<'RoundFigureAccepted'>['kind'];
  /** A digest of all that the officer is shown. An acceptance names it, and lapses if any of that changes. */
  readonly key: string;
  readonly article: Article;
  /** The price on the list, if the extra is a listed article at another price. */
  readonly listPrice: UnitPrice | undefined;
  readonly takers: readonly Taker[];
  /** The quantity that all members take together. */
  readonly taken: string;
  /** The quantity that arrived. Only a DIFFERENCE has it. */
  readonly received: string | undefined;
  /** What members take at this price, or beyond what arrived. */
  readonly quantity: string;
  /** The value of that quantity, without tax. */
  readonly amount: Money;
  /** The officers who changed the figure since the last billing. */
  readonly recorders: readonly PersonId[];
  /** The officers who accepted the figure as it stands. */
  readonly acceptors: readonly PersonId[];
}

type FigureContent = Omit<RoundFigure, 'key' | 'recorders' | 'acceptors'>;

/** Lists what each member takes of each article. */
function listTakings(round: Round) {
  const takings: (Taker & { readonly code: string })[] = [];
  for (const basket of listTakerBaskets(round))
    for (const [code, quantity] of listTakenQuantities(round, basket))
      if (quantity !== '0') takings.push({ code, enterpriseId: basket.enterpriseId, quantity });
  return takings;
}

/** Lists the members that return empties of an article, with negative quantities. */
function listReturns({ empties }: Round, code: string): Taker[] {
  const returns: Taker[] = [];
  for (const [enterpriseId, lines] of empties?.sortBy((_lines, member) => member) ?? []) {
    const quantity = lines.get(code)?.quantity ?? '0';
    if (quantity !== '0') returns.push({ enterpriseId, quantity: `-${quantity}` });
  }
  return returns;
}

function buildPriceFigure(
  round: Round,
  articles: Articles,
  { code, basedOn }: RoundExtra,
  takers: readonly Taker[],
): FigureContent {
  const article = getOrThrow(articles, code);
  const listedArticle = articles.get(basedOn ?? '');
  const taken = sumDecimalsBy(takers, ({ quantity }) => quantity).toFixed();
  return {
    kind: 'PRICE',
    article,
    listPrice: listedArticle && listPriceOf(listedArticle),
    // Empties that came back by their deposit were checked against the paid deposits when they were recorded.
    takers: isByDeposit(round, code) ? takers : [...takers, ...listReturns(round, code)],
    taken,
    received: undefined,
    quantity: taken,
    amount: money(minorAt(listPriceOf(article), taken), round.currency),
  };
}

/** Lists the articles of this round's delivery of which members take more than arrived, each with what they take. */
function listOverdrawnArticles(round: Round, articles: Articles) {
  return [...sumTakenQuantities(round)].filter(([code, taken]) => {
    const isOfDelivery = sharesCharges(round, code);
    if (!isOfDelivery) return false;
    const mostAvailable = mostToTake(getOrThrow(articles, code), getReceivedQuantity(round, code));
    return taken.gt(mostAvailable);
  });
}

function listFigures(round: Round, articles: Articles): FigureContent[] {
  const overdrawnArticles = listOverdrawnArticles(round, articles);
  if (overdrawnArticles.length === 0 && !round.extras) return [];
  const takings = listTakings(round);
  const takingsByCode = groupBy(takings, ({ code }) => code);
  // Leftovers at a lower price have a code of their own. Their stock code is that of the article that was delivered.
  const takingsByStockCode = groupBy(takings, ({ code }) => findStockCode(round, code));
  const priceOf = createMemberPriceLookup(round);
  const prices = [...(round.extras?.values() ?? [])].map((extra) =>
    buildPriceFigure(round, articles, extra, takingsByCode.get(extra.code) ?? []),
  );
  const differences = overdrawnArticles.map(([code, taken]): FigureContent => {
    const article = getOrThrow(articles, code);
    const received = getReceivedQuantity(round, code);
    const quantity = new Decimal(taken).minus(received).toFixed();
    const amount = money(minorAt(priceOf(article).unitPrice, quantity), round.currency);

    return {
      kind: 'DIFFERENCE',
      article,
      listPrice: undefined,
      takers: takingsByStockCode.get(code) ?? [],
      taken: taken.toFixed(),
      received,
      quantity,
      amount,
    };
  });
  return [...prices.filter(({ takers }) => takers.length > 0), ...differences];
}

function buildFigureKey({ roundId, extras }: Round, { kind, article, received, takers }: FigureContent): string {
  const { code, name, unit, taxRate, deposit, depositTaxRate } = article;
  const prices = [listPriceOf(article).amount, taxRate, deposit?.amount, depositTaxRate, extras?.get(code)?.source];
  const quantities = takers.map(({ enterpriseId, quantity }) => [enterpriseId, quantity]);
  return partId('figure', roundId, JSON.stringify([kind, code, name, unit, prices, received, quantities]));
}

/**
 * Whether the figure still needs an acceptance after these people have accepted it. Each recorder's entry has to be
 * accepted by somebody other than that recorder.
 */
export function staysOpen({ recorders, acceptors }: RoundFigure, ...newAcceptors: PersonId[]): boolean {
  const allAcceptors = [...acceptors, ...newAcceptors];
  const isAcceptedByAnother = (recorder: PersonId) => allAcceptors.some((acceptor) => acceptor !== recorder);
  return allAcceptors.length === 0 || !recorders.every(isAcceptedByAnother);
}

/** Whether this person's acceptance counts. If two people changed a figure, each can accept the other's change. */
export function mayAccept(figure: RoundFigure, person: PersonId): boolean {
  const { recorders, acceptors } = figure;
  if (acceptors.includes(person)) return false;
  const completesAcceptance = !staysOpen(figure, person);
  const hasSeveralRecorders = recorders.length > 1;
  return completesAcceptance || hasSeveralRecorders;
}

/** Adds who changed the figure, and who accepted it as it stands. */
function withPeople(round: Round, content: FigureContent): RoundFigure {
  const { kind, article } = content;
  const key = buildFigureKey(round, content);
  const lastAcceptance = round.accepted?.get(`${kind} ${article.code}`);
  const recorders = round.recorders?.get(article.code) ?? [];
  return { ...content, key, recorders, acceptors: lastAcceptance?.key === key ? lastAcceptance.by : [] };
}

/** Lists the figures that still wait for a second officer. The result is cached for each state of the round. */
export const figuresToAccept = oncePerState((round: Round, articles: Articles): RoundFigure[] => {
  if (!round.receipt || !round.isUnbilled) return [];
  return listFigures(round, articles)
    .map((content) => withPeople(round, content))
    .filter((figure) => staysOpen(figure));
});
