// Tells a member of an order that an officer entered for it, and of a new day or place to collect its goods.
import { flatMapAsync } from 'es-toolkit';
import { isByPhone, limitWithTax, NotePhoneOrderTold, type BasketLine } from '@jointly/domain';
import { formatMoney, ifSet } from '@jointly/kernel';
import { isRecent } from '../../joint-actions/outcomes';
import { searchLimit } from '../../joint-actions/tasks';
import { loadRound } from '../../order-round/reading';
import type { FindNews, FoundNews } from './news';

export const newsOfPhoneOrders: FindNews = async (enterpriseId, models) => {
  const { entries } = await models.orderRounds.rounds({ first: searchLimit }, { phase: ['OPEN', 'CLOSED'] });
  return flatMapAsync(entries, async ({ id: roundId, title }): Promise<FoundNews[]> => {
    const { round, articles } = await loadRound(roundId, models);
    const order = round.words.find((word) => word.enterpriseId === enterpriseId && isByPhone(word));
    if (!order) return [];
    const [{ wordId }, lines] = [order, order.said['lines'] as BasketLine[]];
    const goods = lines.map(({ article, quantity: value }) => {
      const { name, unit } = articles.get(article)!;
      return { name, quantity: { value, unit } };
    });
    const amount = { amount: formatMoney(limitWithTax(round, articles, lines)), currency: round.currency };
    const whenSent = { type: NotePhoneOrderTold.type, data: { roundId, enterpriseId, wordId } };
    return [
      { subjectId: roundId, enterpriseId, title, became: 'PHONE_ORDER', version: wordId, goods, amount, whenSent },
    ];
  });
};

export const newsOfCollection: FindNews = async (enterpriseId, models) => {
  const { entries } = await models.orderRounds.memberAnswers(enterpriseId, { first: 20 }, { status: 'FILLED' });
  const rounds = await models.orderRounds.roundsById(entries.map(({ roundId }) => roundId));
  return rounds.flatMap(({ id: subjectId, title, calledOffAt, collectionChangedAt: version, ...round }) => {
    if (!version || calledOffAt || !isRecent(version, models)) return [];
    const collection = ifSet({ at: round.deliveryAt, place: round.pickUp });
    return { subjectId, enterpriseId, title, became: 'COLLECTION_CHANGED', version, ...collection };
  });
};
