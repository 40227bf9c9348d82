// Tells a member how the lines of its basket changed when an order round took over a newer price list.
import { flatMapAsync, sortBy } from 'es-toolkit';
import { listPriceOf, type Article } from '@jointly/domain';
import { isRecent, type FindNews, type FoundNews } from '../../joint-actions/news';
import { loadLineChanges } from '../../order-round/line-changes';
import { loadRound } from '../../order-round/reading';

const toOffer = (article: Article) => ({ name: article.name, price: listPriceOf(article) });

export const newsOfRoundPrices: FindNews = async (member, models) => {
  const { entries } = await models.orderRounds.memberAnswers(member, { first: 20 });
  return flatMapAsync(entries, async ({ roundId: subjectId, repriced }): Promise<FoundNews[]> => {
    if (!repriced || !isRecent(repriced.at, models)) return [];
    const loadedRound = await loadRound(subjectId, models);
    const { title, status, baskets } = loadedRound.round;
    const changes = await loadLineChanges(loadedRound, baskets.get(member), models);
    if (changes.length === 0 || status === 'CANCELLED' || status === 'FAILED') return [];
    // A text message has room for the first line only, so lines that await the member's answer come first.
    const sortedChanges = sortBy(changes, [({ awaitsAnswer }) => (awaitsAnswer ? 0 : 1)]);
    const lines = sortedChanges.map(({ outcome, before, after }) => ({
      outcome,
      before: toOffer(before),
      after: toOffer(after ?? before),
    }));
    return [{ subjectId, title, became: 'PRICES_CHANGED', version: String(repriced.version), repriced: lines }];
  });
};
