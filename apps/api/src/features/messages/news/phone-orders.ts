// Tells a member of an order that an officer entered for it.
import { flatMapAsync } from 'es-toolkit';
import { getOrThrow, isByPhone, limitWithTax, NotePhoneOrderTold, type BasketLine } from '@jointly/domain';
import { formatMoney } from '@jointly/kernel';
import { loadRound } from '../../order-round/reading';
import type { FindNews, FoundNews } from '../../joint-actions/news';
import { wholeList } from '@jointly/read-models';

export const newsOfPhoneOrders: FindNews = async (enterpriseId, models) => {
  const { entries } = await models.orderRounds.rounds(wholeList, { phase: ['OPEN', 'CLOSED'] });
  return flatMapAsync(entries, async ({ id: roundId, title }): Promise<FoundNews[]> => {
    const { round, articles } = await loadRound(roundId, models);
    // `round.words` are the commands that officers entered on behalf of members. `said` is the input of such a command.
    const order = round.words.find((word) => word.enterpriseId === enterpriseId && isByPhone(word));
    if (!order) return [];
    const { wordId } = order;
    const lines = order.said['lines'] as BasketLine[];
    const goods = lines.map(({ article, quantity: value }) => {
      const { name, unit } = getOrThrow(articles, article);
      return { name, quantity: { value, unit } };
    });
    // The amount is the most that the order can cost the member, with tax.
    const amount = { amount: formatMoney(limitWithTax(round, articles, lines)), currency: round.currency };
    // After the message was sent, this command records in the round that the member was told.
    const whenSent = { type: NotePhoneOrderTold.type, data: { roundId, enterpriseId, wordId } };
    return [{ subjectId: roundId, title, became: 'PHONE_ORDER', version: wordId, goods, amount, whenSent }];
  });
};
