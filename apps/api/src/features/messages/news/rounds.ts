// Tells the members in an order round of a new day or place to collect, that their goods have arrived, of
// which articles they get less, and what they took.
import { flatMapAsync, sortBy } from 'es-toolkit';
import { allottedTo, isWeighed, lightestFor, plannedFor } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { Decimal, ifSet, indexBy, sumDecimalsBy, type EnterpriseId } from '@jointly/kernel';
import { wholeList, type OrderRoundDocument } from '@jointly/read-models';
import { describeOwnPlace } from '../../order-round/places';
import { loadRound } from '../../order-round/reading';
import { isRecent, type FindNews, type FoundNews } from '../../joint-actions/news';

/** The member's newest baskets that are looked at. */
const newest = { first: 20 };

export async function findRoundsOf(member: EnterpriseId, { orderRounds }: ReadModels): Promise<OrderRoundDocument[]> {
  const { entries } = await orderRounds.memberAnswers(member, newest, { status: 'FILLED' });
  const rounds = await orderRounds.roundsById(entries.map(({ roundId }) => roundId));
  return rounds.filter(({ calledOffAt }) => !calledOffAt);
}

/** What became of a round, or that the member's basket was left out of its order. */
export const newsOfOrders: FindNews = async (member, models) => {
  const only = { phase: ['ORDERED', 'FAILED', 'CANCELLED'] };
  const { entries } = await models.orderRounds.rounds(wholeList, only);
  const recent = entries.filter(({ calledOffAt, orderedAt }) => isRecent(calledOffAt ?? orderedAt, models));
  return flatMapAsync(recent, async ({ id: subjectId, title, phase }): Promise<FoundNews[]> => {
    const [answer] = await models.orderRounds.roundAnswers(subjectId, [member]);
    if (!answer || answer.status === 'EMPTY') return [];
    const ordered = answer.status === 'FILLED' ? 'GOES_AHEAD' : 'LEFT_OUT';
    return [{ subjectId, title, became: phase === 'FAILED' || phase === 'CANCELLED' ? phase : ordered }];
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
  flatMapAsync(await findRoundsOf(enterpriseId, models), async (round): Promise<FoundNews[]> => {
    const { id: subjectId, title, collectionChangedAt: version } = round;
    if (!version || !isRecent(version, models)) return [];
    const collection = ifSet({ at: round.deliveryAt, place: await describeOwnPlace(enterpriseId, round, models) });
    return [{ subjectId, title, became: 'COLLECTION_CHANGED', version, ...collection }];
  });

/** Members without a basket learn a moved deadline from their task. */
export const newsOfRoundDeadlines: FindNews = async (enterpriseId, models) =>
  (await findRoundsOf(enterpriseId, models)).flatMap(
    ({ id: subjectId, title, phase, closesAt, deadlineMovedAt = null }) =>
      phase === 'OPEN' && isRecent(deadlineMovedAt, models)
        ? { subjectId, title, became: 'DEADLINE_MOVED', dueAt: closesAt, version: closesAt }
        : [],
  );

export const newsOfRounds: FindNews = async (member, models) => {
  const rounds = await findRoundsOf(member, models);
  const recent = rounds.filter((round) => isRecent(round.receivedAt ?? round.orderedAt, models));
  return flatMapAsync(recent, (round) => newsFor(member, round, models));
};

async function newsFor(
  enterpriseId: EnterpriseId,
  listed: OrderRoundDocument,
  models: ReadModels,
): Promise<FoundNews[]> {
  const { id: subjectId, title, receivedAt: at } = listed;
  const { round, articles } = await loadRound(subjectId, models);
  // The members' parts are still being recorded.
  if (round.allotting) return [];
  const lines = (round.baskets.get(enterpriseId)?.lines ?? []).map(({ article: code, quantity }) => {
    const article = articles.get(code)!;
    const { name, unit } = article;
    const planned = plannedFor(round, enterpriseId, code);
    const allotted = allottedTo(round, enterpriseId, code);
    // Weighed goods that arrive a little lighter are not cut.
    const isCut = new Decimal(planned).lt(
      new Decimal(allotted).lt(quantity) ? quantity : lightestFor(article, quantity),
    );
    const isReweighed = !isCut && planned !== allotted && isWeighed(article);
    return { name, ordered: { value: quantity, unit }, gets: { value: planned, unit }, isCut, isReweighed };
  });
  const cuts = lines.filter(({ isCut }) => isCut);
  // The total shortfall. If it changes, the cut is news again.
  const version = sumDecimalsBy(cuts, ({ ordered, gets }) => new Decimal(ordered.value).minus(gets.value)).toFixed();
  const about = { subjectId, title };
  const found: FoundNews[] = [];
  if (at && lines.some(({ gets }) => gets.value !== '0'))
    found.push({
      ...about,
      became: 'ARRIVED',
      at,
      place: (await describeOwnPlace(enterpriseId, listed, models)) ?? null,
      cuts: lines.filter((line) => line.isReweighed),
    });
  if (cuts.length > 0) found.push({ ...about, became: 'CUT', version, cuts });
  return found;
}

/** Each hand-out is news, also to a member without a basket and long after the delivery. */
export const newsOfHandOuts: FindNews = async (enterpriseId, models) => {
  const { entries } = await models.orderRounds.memberHandOuts(enterpriseId, newest);
  const recent = entries.filter(({ at }) => isRecent(at, models));
  return flatMapAsync(recent, async ({ roundId: subjectId, since }): Promise<FoundNews[]> => {
    const { round, articles } = await loadRound(subjectId, models);
    const wanted = indexBy(round.baskets.get(enterpriseId)!.lines, 'article');
    const lines = [...(round.handOuts.get(enterpriseId) ?? [])].map(([code, { quantity }]) => {
      const { name, unit } = articles.get(code)!;
      return { name, ordered: { value: wanted.get(code)?.quantity ?? '0', unit }, gets: { value: quantity, unit } };
    });
    // A text message has room for the first line only, so what is more than was ordered comes first.
    const cuts = sortBy(lines, [({ ordered, gets }) => new Decimal(ordered.value).cmp(gets.value)]);
    // Nothing is left of a hand-out that was moved to another member with its basket.
    return cuts.length > 0 ? [{ subjectId, title: round.title, became: 'TOOK', version: String(since), cuts }] : [];
  });
};
