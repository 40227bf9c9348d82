// Tells a member of an order that an officer entered for it, and of what became of that order.
import { flatMapAsync } from 'es-toolkit';
import { calculateMostToPay } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { formatMoney, localDay, systemActor, type EnterpriseId, type Money } from '@jointly/kernel';
import type { ProposalDocument } from '@jointly/read-models';
import { loadActionTitle, startOfNews, type FindNews, type FoundNews } from '../../joint-actions/news';
import { loadRound } from '../../order-round/reading';
import { readPhoneOrder, readSaid } from '../../phone-orders/entered';

/** People are not told of their own decisions, or of a basket that became binding as its message announced. */
function chooseNews({ status, roundId, decidedBy, reason }: ProposalDocument, reader: string) {
  if (status === 'OPEN') return roundId ? 'PHONE_ORDER' : 'PHONE_ANSWER';
  if (status === 'LAPSED') return 'PHONE_ORDER_LAPSED';
  if (decidedBy === reader || decidedBy === systemActor) return undefined;
  if (status === 'ACCEPTED') return 'PHONE_ORDER_CONFIRMED';
  // An order that a later answer replaced has no reason.
  return reason ? 'PHONE_ORDER_REJECTED' : undefined;
}

const writeAmount = (amount: Money) => ({ amount: formatMoney(amount), currency: amount.currency });

async function describeWaitingBasket(
  proposal: ProposalDocument,
  enterpriseId: EnterpriseId,
  models: ReadModels,
): Promise<Partial<FoundNews>> {
  const { round, articles } = await loadRound(proposal.subjectId, models);
  return {
    // The amount is the most that the order can cost the member, with tax.
    amount: writeAmount(calculateMostToPay(round, articles, readSaid(proposal, models).lines ?? [])),
    phoneOrder: { roundId: proposal.subjectId, wordId: proposal.data['wordId'] as string, enterpriseId },
  };
}

export const newsOfPhoneOrders: FindNews = async (member, models, viewer) => {
  const firstDay = localDay(startOfNews(models), 'UTC');
  const orders = (await models.proposals.recentPhoneOrders(firstDay)).filter(
    ({ enterpriseId }) => enterpriseId === member,
  );
  return flatMapAsync(orders, async (proposal): Promise<FoundNews[]> => {
    const became = chooseNews(proposal, viewer.person);
    if (!became) return [];
    const { subjectId, data } = proposal;
    const { lines: goods, amount, start, end, pieces } = await readPhoneOrder(proposal, models);
    const figures = {
      goods,
      ...(amount && { amount: writeAmount(amount) }),
      ...(start && end && { at: start, dueAt: end }),
      ...(became === 'PHONE_ORDER' && (await describeWaitingBasket(proposal, member, models))),
    };
    const actionTitle = await loadActionTitle(subjectId, viewer, models);
    const title = pieces ? `${pieces} × ${actionTitle}` : actionTitle;
    return [{ ...figures, subjectId, title, became, version: data['wordId'] as string }];
  });
};
