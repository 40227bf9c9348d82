// Tells the members in an order round of a new day or place to collect, that their goods have arrived, of
// which articles they get less, and what they took.
//
// The field `cuts` of a news lists articles, each with the quantity that was `ordered` and the one that the member
// `gets`. It has the shortages for CUT, the reweighed goods for ARRIVED, and the goods handed out for TOOK.
import { flatMapAsync, sortBy } from 'es-toolkit';
import { allottedTo, getOrThrow, isWeighed, lightestFor, plannedFor, type BasketLine } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { Decimal, ifSet, indexBy, sumDecimalsBy, type EnterpriseId } from '@jointly/kernel';
import { wholeList, type OrderRoundDocument } from '@jointly/read-models';
import { describeOwnPlace } from '../../order-round/places';
import { loadRound } from '../../order-round/reading';
import { isRecent, type FindNews, type FoundNews } from '../../joint-actions/news';

/** The member's newest baskets that are looked at. */
const newest = { first: 20 };

/** The latest rounds in which the member has a filled basket, without those that were called off. */
export async function findRoundsWithBasket(
  member: EnterpriseId,
  { orderRounds }: ReadModels,
): Promise<OrderRoundDocument[]> {
  const { entries } = await orderRounds.memberAnswers(member, newest, { status: 'FILLED' });
  const rounds = await orderRounds.roundsById(entries.map(({ roundId }) => roundId));
  return rounds.filter(({ calledOffAt }) => !calledOffAt);
}

/** What became of a round, or that the member's basket was left out of its order. */
export const newsOfOrders: FindNews = async (member, models) => {
  const filter = { phase: ['ORDERED', 'FAILED', 'CANCELLED'] };
  const { entries } = await models.orderRounds.rounds(wholeList, filter);
  const recent = entries.filter(({ calledOffAt, orderedAt }) => isRecent(calledOffAt ?? orderedAt, models));
  return flatMapAsync(recent, async ({ id: subjectId, title, phase }): Promise<FoundNews[]> => {
    const [answer] = await models.orderRounds.roundAnswers(subjectId, [member]);
    if (!answer || answer.status === 'EMPTY') return [];
    if (phase === 'FAILED' || phase === 'CANCELLED') return [{ subjectId, title, became: phase }];
    return [{ subjectId, title, became: answer.status === 'FILLED' ? 'GOES_AHEAD' : 'LEFT_OUT' }];
  });
};

export const newsOfMovedBaskets: FindNews = async (member, models) => {
  const { entries } = await models.orderRounds.memberAnswers(member, newest);
  return flatMapAsync(entries, async ({ roundId: subjectId, mended }): Promise<FoundNews[]> => {
    if (!mended || !isRecent(mended.at, models)) return [];
    const [round] = await models.orderRounds.roundsById([subjectId]);
    return [{ subjectId, title: round?.title ?? '', became: `ORDER_${mended.how}`, version: mended.at }];
  });
};

export const newsOfCollection: FindNews = async (enterpriseId, models) =>
  flatMapAsync(await findRoundsWithBasket(enterpriseId, models), async (round): Promise<FoundNews[]> => {
    const { id: subjectId, title, collectionChangedAt: version } = round;
    if (!version || !isRecent(version, models)) return [];
    const collection = ifSet({ at: round.deliveryAt, place: await describeOwnPlace(enterpriseId, round, models) });
    return [{ subjectId, title, became: 'COLLECTION_CHANGED', version, ...collection }];
  });

/** Members without a basket learn a moved deadline from their task. */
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
  const recent = rounds.filter((round) => isRecent(round.receivedAt ?? round.orderedAt, models));
  return flatMapAsync(recent, (round) => findDeliveryNews(member, round, models));
};

type LoadedRound = Awaited<ReturnType<typeof loadRound>>;

/** Compares a line of the member's basket with what the member is to get. */
function compareWithOrder({ round, articles }: LoadedRound, member: EnterpriseId, line: BasketLine) {
  const { article: code, quantity: ordered } = line;
  const article = getOrThrow(articles, code);
  const { name, unit } = article;
  const planned = plannedFor(round, member, code);
  const allotted = allottedTo(round, member, code);
  // Weighed goods may arrive a little lighter without being short, unless less than the order was allotted.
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
  const loaded = await loadRound(subjectId, models);
  // The members' parts are still being recorded.
  if (loaded.round.allotting) return [];
  const basketLines = loaded.round.baskets.get(member)?.lines ?? [];
  const lines = basketLines.map((line) => compareWithOrder(loaded, member, line));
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

/** Each hand-out is news, also to a member without a basket and long after the delivery. */
export const newsOfHandOuts: FindNews = async (enterpriseId, models) => {
  const { entries } = await models.orderRounds.memberHandOuts(enterpriseId, newest);
  const recent = entries.filter(({ at }) => isRecent(at, models));
  return flatMapAsync(recent, async ({ roundId: subjectId, since }): Promise<FoundNews[]> => {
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
    // A text message has room for the first line only, so what is more than was ordered comes first.
    const sortedLines = sortBy(lines, [({ ordered, gets }) => new Decimal(ordered.value).cmp(gets.value)]);
    return [{ subjectId, title: round.title, became: 'TOOK', version: String(since), cuts: sortedLines }];
  });
};
