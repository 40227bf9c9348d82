// Tells the members in an order round that their goods have arrived, and of which articles they get less.
import { flatMapAsync } from 'es-toolkit';
import { orderRoundStream, plannedFor, requireExisting, type RoundState } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { Decimal, type EnterpriseId } from '@jointly/kernel';
import type { OrderRoundDocument } from '@jointly/read-models';
import { isRecent } from '../../joint-actions/outcomes';
import { loadArticles } from '../../order-round/reading';
import type { FindNews, FoundNews } from './news';

/** The member's newest baskets that are looked at. */
const newest = { first: 20 };

export const newsOfRounds: FindNews = async (member, models) => {
  const { entries } = await models.orderRounds.memberAnswers(member, newest, { status: 'FILLED' });
  const rounds = await models.orderRounds.roundsById(entries.map(({ roundId }) => roundId));
  const recent = rounds.filter((one) => !one.calledOffAt && isRecent(one.receivedAt ?? one.orderedAt, models));
  return await flatMapAsync(recent, (round) => newsFor(member, round, models));
};

async function newsFor(
  enterpriseId: EnterpriseId,
  { id: subjectId, title, receivedAt: at, pickUp }: OrderRoundDocument,
  models: ReadModels,
): Promise<FoundNews[]> {
  const round = requireExisting((await models.load<RoundState>(orderRoundStream(models.association, subjectId))).state);
  // The members' parts are still being recorded.
  if (round.allotting) return [];
  const articles = await loadArticles(round.priceListId, models);
  const lines = (round.baskets.get(enterpriseId)?.lines ?? []).map(({ article, quantity }) => {
    const { name, unit } = articles.get(article)!;
    return {
      name,
      ordered: { value: quantity, unit },
      gets: { value: plannedFor(round, enterpriseId, article), unit },
    };
  });
  const cuts = lines.filter(({ ordered, gets }) => new Decimal(gets.value).lt(ordered.value));
  // The total shortfall. If it changes, the cut is news again.
  const version = Decimal.sum(
    0,
    ...cuts.map(({ ordered, gets }) => new Decimal(ordered.value).minus(gets.value)),
  ).toFixed();
  const about = { subjectId, enterpriseId, title };
  const found: FoundNews[] = [];
  if (at && lines.some(({ gets }) => gets.value !== '0'))
    found.push({ ...about, became: 'ARRIVED', at, place: pickUp ?? null });
  if (cuts.length > 0) found.push({ ...about, became: 'CUT', version, cuts });
  return found;
}
