// Tells members what became of a purchase, that their goods have arrived, and that they get less than they ordered.
// In each piece of news, `became` names what happened. A new `version` makes the same kind of news be told again.
// A member first registers a `demand`, which does not bind it, and later makes a `commitment` to buy.
import { flatMapAsync } from 'es-toolkit';
import { Decimal, type Quantity } from '@jointly/kernel';
import type { ReadModels } from '@jointly/installation';
import { wholeList, type ActionDocument, type ParticipantDocument } from '@jointly/read-models';
import { isRecent, type FindNews, type FoundNews } from '../../joint-actions/news';

const phases = ['ORDERED', 'FAILED', 'CANCELLED', 'DELIVERING', 'SETTLING', 'CLOSED'] as const;

/** Tells a member that a purchase goes ahead, goes ahead without it, or has ended, and later of the deliveries. */
export const newsOfPurchases: FindNews = async (member, models) => {
  const { entries } = await models.bulkPurchases.actions(wholeList, { phases });
  const recentPurchases = entries.filter(
    ({ phase, phaseSince }) => phase === 'DELIVERING' || isRecent(phaseSince, models),
  );
  return flatMapAsync(recentPurchases, async (action): Promise<FoundNews[]> => {
    const { id: subjectId, title, phase } = action;
    const participant = await models.bulkPurchases.participant(subjectId, member);
    const status = participant?.commitment?.status;
    if (phase === 'FAILED' || phase === 'CANCELLED') {
      const wantedGoods = status === 'BINDING' || Boolean(participant?.demand);
      return wantedGoods ? [{ subjectId, title, became: phase }] : [];
    }
    if (phase === 'ORDERED' && status === 'RELEASED') return [{ subjectId, title, became: 'LEFT_OUT' }];
    if (!participant?.commitment || status !== 'BINDING') return [];
    if (phase === 'ORDERED') return [{ subjectId, title, became: 'GOES_AHEAD' }];
    return findDeliveryNews(participant, participant.commitment.quantity, action, models);
  });
};

/**
 * Tells a member that officers corrected its order, or moved an order to it or away from it. All its purchases are
 * searched, since an order can be corrected long after the purchase was closed.
 */
export const newsOfMendedOrders: FindNews = async (member, models) => {
  const { entries } = await models.bulkPurchases.partsOf(member, wholeList);
  return flatMapAsync(entries, async ({ purchaseId: subjectId, mended }): Promise<FoundNews[]> => {
    if (!mended || !isRecent(mended.at, models)) return [];
    const title = (await models.bulkPurchases.action(subjectId))?.title ?? '';
    return [{ subjectId, title, became: `ORDER_${mended.how}`, version: mended.at }];
  });
};

/**
 * Tells members that have answered that a deadline or the day of delivery was moved. Members that have yet to answer
 * learn the new deadline from their task.
 */
export const newsOfMovedDates: FindNews = async (member, models) => {
  const { entries } = await models.bulkPurchases.actions(wholeList, { phases: movablePhases });
  return flatMapAsync(entries, async (action): Promise<FoundNews[]> => {
    const { movedAt = {} } = (await models.bulkPurchases.purchase(action.id)) ?? {};
    const comingDateField = comingDates[action.phase as keyof typeof comingDates];
    const lastMovedAt = movedAt[comingDateField] ?? null;
    if (!isRecent(lastMovedAt, models)) return [];
    const participant = await models.bulkPurchases.participant(action.id, member);
    const news = participant && findMovedDate(participant, action);
    return news ? [{ subjectId: action.id, title: action.title, ...news }] : [];
  });
};

/** The date that members wait for in each phase. */
const comingDates = {
  OPEN: 'demandClosesAt',
  // A purchase returns to the next phases if its award is withdrawn. The commitments and their deadline remain then.
  POOLED: 'commitmentsCloseAt',
  TENDERING: 'commitmentsCloseAt',
  AWARDED: 'commitmentsCloseAt',
  COMMITTING: 'commitmentsCloseAt',
  ORDERED: 'deliveryAt',
  DELIVERING: 'deliveryAt',
} as const;
const movablePhases = Object.keys(comingDates) as (keyof typeof comingDates)[];

/**
 * Builds the news of the date that the member waits for now. Returns nothing if no date concerns the member. The date
 * itself is the `version` of the news, so that each new date is told once.
 */
function findMovedDate({ demand, commitment }: ParticipantDocument, action: ActionDocument) {
  const { phase, answersCountFrom, demandClosesAt, commitmentsCloseAt, deliveryAt } = action;
  const deadline = (dueAt: string) => ({ became: 'DEADLINE_MOVED', dueAt, version: dueAt }) as const;
  if (phase === 'OPEN') {
    if (!demand) return undefined;
    // `answersCountFrom` is the oldest version of the terms under which a demand still counts.
    const demandStillCounts = demand.termsVersion >= answersCountFrom;
    return demandStillCounts ? deadline(demandClosesAt) : undefined;
  }
  if (commitment?.status !== 'BINDING') return undefined;
  const awaitsDelivery = phase === 'ORDERED' || phase === 'DELIVERING';
  if (!awaitsDelivery) return deadline(commitmentsCloseAt);
  if (!deliveryAt) return undefined;
  return { became: 'COLLECTION_CHANGED', at: deliveryAt, version: deliveryAt } as const;
}

/**
 * Finds the news that a member's goods have arrived, and that the member gets less than it ordered. Goods are announced
 * only after they have passed the inspection, so that nobody comes for goods that are sent back.
 */
async function findDeliveryNews(
  participant: ParticipantDocument,
  ordered: Quantity,
  action: ActionDocument,
  models: ReadModels,
): Promise<FoundNews[]> {
  const { id: subjectId, title, item, collection: place, phase, phaseSince } = action;
  const { acceptedQuantity: gets, isHandedOut } = participant;
  const deliveries = (await models.bulkPurchases.purchase(subjectId))?.deliveries ?? [];
  const lastAcceptedDelivery = deliveries.findLast(
    ({ inspection }) => inspection && Number(inspection.accepted.value) > 0,
  );
  const hasNewDelivery = lastAcceptedDelivery !== undefined && isRecent(lastAcceptedDelivery.recordedAt, models);
  const subject = { subjectId, title };
  const news: FoundNews[] = [];
  const getsNothing = gets?.value === '0';
  if (hasNewDelivery && !getsNothing)
    news.push({
      ...subject,
      became: 'ARRIVED',
      version: lastAcceptedDelivery.originalId ?? lastAcceptedDelivery.id,
      at: lastAcceptedDelivery.recordedAt,
      place,
    });
  // A cut means that the member gets less than it ordered.
  // No cut is reported after a hand-out, since the member was there and knows what it took.
  const isCut = gets !== null && !isHandedOut && new Decimal(gets.value).lt(ordered.value);
  const hasBegunSettling = phase === 'SETTLING' && isRecent(phaseSince, models);
  if (isCut && (hasNewDelivery || hasBegunSettling))
    news.push({ ...subject, became: 'CUT', version: gets.value, cuts: [{ name: item.name, ordered, gets }] });
  return news;
}
