// Tells the members in an order round what concerns them: whether the order was placed, a new deadline, a new day or
// place to collect, the arrival of their goods, shortages, and what they took.
// In each piece of news, `became` names what happened. A new `version` makes the same kind of news be told again. The
// field `cuts` lists articles, each with the quantity that was `ordered` and the quantity that the member `gets`. It
// has the shortages for CUT, the reweighed goods for ARRIVED, and the goods handed out for TOOK.
import { flatMapAsync, sortBy } from 'es-toolkit';
import { allottedTo, getOrThrow, isWeighed, lightestFor, plannedFor, type BasketLine } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { Decimal, ifSet, indexBy, sumDecimalsBy, type EnterpriseId } from '@jointly/kernel';
import { wholeList, type OrderRoundDocument } from '@jointly/read-models';
import { describeOwnPlace } from '../../order-round/places';
import { loadRound } from '../../order-round/reading';
import { isRecent, type FindNews, type FoundNews } from '../../joint-actions/news';

/** Only the newest 20 baskets or hand-outs of a member are searched for news. */
const newestPage = { first: 20 };

/** The latest rounds in which the member has a filled basket, without those that were called off. */
export async function findRoundsWithBasket(
  member: EnterpriseId,
  { orderRounds }: ReadModels,
): Promise<OrderRoundDocument[]> {
  const { entries } = await orderRounds.memberAnswers(member, newestPage, { status: 'FILLED' });
  const rounds = await orderRounds.roundsById(entries.map(({ roundId }) => roundId));
  return rounds.filter(({ calledOffAt }) => !calledOffAt);
}

/** Tells a member that a round was ordered, failed or was cancelled, or that its basket was left out of the order. */
export const newsOfOrders: FindNews = async (member, models) => {
  const filter = { phase: ['ORDERED', 'FAILED', 'CANCELLED'] };
  const { entries } = await models.orderRounds.rounds(wholeList, filter);
  const recentEntries = entries.filter(({ calledOffAt, orderedAt }) => isRecent(calledOffAt ?? orderedAt, models));
  return flatMapAsync(recentEntries, async ({ id: subjectId, title, phase }): Promise<FoundNews[]> => {
    const [answer] = await models.orderRounds.roundAnswers(subjectId, [member]);
    if (!answer || answer.status === 'EMPTY') return [];
    if (phase === 'FAILED' || phase === 'CANCELLED') return [{ subjectId, title, became: phase }];
    return [{ subjectId, title, became: answer.status === 'FILLED' ? 'GOES_AHEAD' : 'LEFT_OUT' }];
  });
};

/** Tells a member that officers corrected its basket, or moved a basket to it or away from it. */
export const newsOfMovedBaskets: FindNews = async (member, models) => {
  const { entries } = await models.orderRounds.memberAnswers(member, newestPage);
  return flatMapAsync(entries, async ({ roundId: subjectId, mended }): Promise<FoundNews[]> => {
    if (!mended || !isRecent(mended.at, models)) return [];
    const [round] = await models.orderRounds.roundsById([subjectId]);
    return [{ subjectId, title: round?.title ?? '', became: `ORDER_${mended.how}`, version: mended.at }];
  });
};

/** Tells a member that the day or the place to collect its goods has changed. */
export const newsOfCollection: FindNews = async (enterpriseId, models) =>
  flatMapAsync(await findRoundsWithBasket(enterpriseId, models), async (round): Promise<FoundNews[]> => {
    const { id: subjectId, title, collectionChangedAt: version } = round;
    if (!version || !isRecent(version, models)) return [];
    const collection = ifSet({ at: round.deliveryAt, place: await describeOwnPlace(enterpriseId, round, models) });
    return [{ subjectId, title, became: 'COLLECTION_CHANGED', version, ...collection }];
  });

/** Tells members with a basket that the deadline was moved. The others learn the new deadline from their task. */
export const newsOfRoundDeadlines: FindNews = async (enterpriseId, models) => {
  const rounds = await findRoundsWithBasket(enterpriseId, models);
  return rounds
    .filter(({ phase, deadlineMovedAt = null }) => phase === 'OPEN' && isRecent(deadlineMovedAt, models))
    .map(({ id, title, closesAt }) => ({
      subjectId: id,
      title,
      became: 'DEADLINE_MOVED',
      dueAt: closesAt,
      version: closesAt,
    }));
};

/** Tells a member that its goods have arrived, and of which articles it gets less than it ordered. */
export const newsOfRounds: FindNews = async (member, models) => {
  const rounds = await findRoundsWithBasket(member, models);
  const recentEntries = rounds.filter((round) => isRecent(round.receivedAt ?? round.orderedAt, models));
  return flatMapAsync(recentEntries, (round) => findDeliveryNews(member, round, models));
};

type LoadedRound = Awaited<ReturnType<typeof loadRound>>;

/** Compares a line of the member's basket with what the member is to get. */
function compareWithOrder({ round, articles }: LoadedRound, member: EnterpriseId, line: BasketLine) {
  const { article: code, quantity: ordered } = line;
  const article = getOrThrow(articles, code);
  const { name, unit } = article;
  const planned = plannedFor(round, member, code);
  const allotted = allottedTo(round, member, code);
  // `allotted` is the member's part of the order, and `planned` is its part of what arrived. Weighed goods may arrive
  // up to 10 % lighter without counting as short. That tolerance does not apply if the member was allotted less than it
  // ordered.
  const isAllottedLess = new Decimal(allotted).lt(ordered);
  const leastExpected = isAllottedLess ? ordered : lightestFor(article, ordered);
  const isCut = new Decimal(planned).lt(leastExpected);
  const isReweighed = !isCut && planned !== allotted && isWeighed(article);
  return { name, ordered: { value: ordered, unit }, gets: { value: planned, unit }, isCut, isReweighed };
}

async function findDeliveryNews(
  member: EnterpriseId,
  document: OrderRoundDocument,
  models: ReadModels,
): Promise<FoundNews[]> {
  const { id: subjectId, title, receivedAt } = document;
  const loadedRound = await loadRound(subjectId, models);
  // There is no news yet while the server is still recording each member's part of the goods.
  if (loadedRound.round.allotting) return [];
  const basketLines = loadedRound.round.baskets.get(member)?.lines ?? [];
  const lines = basketLines.map((line) => compareWithOrder(loadedRound, member, line));
  const news: FoundNews[] = [];

  const getsAnything = lines.some(({ gets }) => gets.value !== '0');
  if (receivedAt && getsAnything) {
    const place = (await describeOwnPlace(member, document, models)) ?? null;
    const reweighedLines = lines.filter((line) => line.isReweighed);
    news.push({ subjectId, title, became: 'ARRIVED', at: receivedAt, place, cuts: reweighedLines });
  }

  const shortages = lines.filter((line) => line.isCut);
  if (shortages.length > 0) {
    // The total shortfall is the version, so the member is told again if it changes.
    const shortfall = sumDecimalsBy(shortages, ({ ordered, gets }) => new Decimal(ordered.value).minus(gets.value));
    news.push({ subjectId, title, became: 'CUT', version: shortfall.toFixed(), cuts: shortages });
  }
  return news;
}

/** Tells a member what it took. This also goes to a member that ordered nothing, and even long after the delivery. */
export const newsOfHandOuts: FindNews = async (enterpriseId, models) => {
  const { entries } = await models.orderRounds.memberHandOuts(enterpriseId, newestPage);
  const recentEntries = entries.filter(({ at }) => isRecent(at, models));
  return flatMapAsync(recentEntries, async ({ roundId: subjectId, since }): Promise<FoundNews[]> => {
    const { round, articles } = await loadRound(subjectId, models);
    const orderedLines = indexBy(getOrThrow(round.baskets, enterpriseId).lines, 'article');
    const handOuts = [...(round.handOuts.get(enterpriseId) ?? [])];
    // Nothing is left of a hand-out that was moved to another member with its basket.
    if (handOuts.length === 0) return [];
    const lines = handOuts.map(([code, { quantity }]) => {
      const { name, unit } = getOrThrow(articles, code);
      const ordered = orderedLines.get(code)?.quantity ?? '0';
      return { name, ordered: { value: ordered, unit }, gets: { value: quantity, unit } };
    });
    // A text message has room for the first line only. So the lines in which the member took more than it ordered come
    // first.
    const sortedLines = sortBy(lines, [({ ordered, gets }) => new Decimal(ordered.value).cmp(gets.value)]);
    return [{ subjectId, title: round.title, became: 'TOOK', version: String(since), cuts: sortedLines }];
  });
};
