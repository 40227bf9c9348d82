// Tells members what became of a purchase, that their goods have arrived, and that they get less than they ordered.
import { flatMapAsync } from 'es-toolkit';
import { Decimal, type Quantity } from '@jointly/kernel';
import type { ReadModels } from '@jointly/installation';
import { wholeList, type ActionDocument, type ParticipantDocument } from '@jointly/read-models';
import { isRecent, type FindNews, type FoundNews } from '../../joint-actions/news';

const phases = ['ORDERED', 'FAILED', 'CANCELLED', 'DELIVERING', 'SETTLING', 'CLOSED'] as const;

export const newsOfPurchases: FindNews = async (member, models) => {
  const { entries } = await models.bulkPurchases.actions(wholeList, { phases });
  const recent = entries.filter(({ phase, phaseSince }) => phase === 'DELIVERING' || isRecent(phaseSince, models));
  return flatMapAsync(recent, async (action): Promise<FoundNews[]> => {
    const { id: subjectId, title, phase } = action;
    const part = await models.bulkPurchases.participant(subjectId, member);
    const status = part?.commitment?.status;
    // If nothing is ordered, members that only registered a demand learn it too.
    if (phase === 'FAILED' || phase === 'CANCELLED')
      return status === 'BINDING' || part?.demand ? [{ subjectId, title, became: phase }] : [];
    if (phase === 'ORDERED' && status === 'RELEASED') return [{ subjectId, title, became: 'LEFT_OUT' }];
    if (!part?.commitment || status !== 'BINDING') return [];
    if (phase === 'ORDERED') return [{ subjectId, title, became: 'GOES_AHEAD' }];
    return findDeliveryNews(part, part.commitment.quantity, action, models);
  });
};

/** Officers corrected the member's order, or moved one to it or away from it. The purchase may be long closed. */
export const newsOfMendedOrders: FindNews = async (member, models) => {
  const { entries } = await models.bulkPurchases.partsOf(member, wholeList);
  return flatMapAsync(entries, async ({ purchaseId: subjectId, mended }): Promise<FoundNews[]> => {
    if (!mended || !isRecent(mended.at, models)) return [];
    const title = (await models.bulkPurchases.action(subjectId))?.title ?? '';
    return [{ subjectId, title, became: `ORDER_${mended.how}`, version: mended.at }];
  });
};

/** Members that have yet to answer learn a moved deadline from their task. The others are told here. */
export const newsOfMovedDates: FindNews = async (member, models) => {
  const { entries } = await models.bulkPurchases.actions(wholeList, { phases: movablePhases });
  return flatMapAsync(entries, async (action): Promise<FoundNews[]> => {
    const { movedAt = {} } = (await models.bulkPurchases.purchase(action.id)) ?? {};
    const comingDate = comingDates[action.phase as keyof typeof comingDates];
    if (!isRecent(movedAt[comingDate] ?? null, models)) return [];
    const part = await models.bulkPurchases.participant(action.id, member);
    const news = part && findMovedDate(part, action);
    return news ? [{ subjectId: action.id, title: action.title, ...news }] : [];
  });
};

/** The date that members wait for in each phase. */
const comingDates = {
  OPEN: 'demandClosesAt',
  // Commitments stay while a withdrawn award is made again.
  POOLED: 'commitmentsCloseAt',
  TENDERING: 'commitmentsCloseAt',
  AWARDED: 'commitmentsCloseAt',
  COMMITTING: 'commitmentsCloseAt',
  ORDERED: 'deliveryAt',
  DELIVERING: 'deliveryAt',
} as const;
const movablePhases = Object.keys(comingDates) as (keyof typeof comingDates)[];

/** The date that concerns the member now. It is the version of the news, so that each date is told once. */
function findMovedDate({ demand, commitment }: ParticipantDocument, action: ActionDocument) {
  const { phase, answersCountFrom, demandClosesAt, commitmentsCloseAt, deliveryAt } = action;
  const deadline = (dueAt: string) => ({ became: 'DEADLINE_MOVED', dueAt, version: dueAt }) as const;
  if (phase === 'OPEN') return demand && demand.termsVersion >= answersCountFrom ? deadline(demandClosesAt) : undefined;
  if (commitment?.status !== 'BINDING') return undefined;
  if (phase !== 'ORDERED' && phase !== 'DELIVERING') return deadline(commitmentsCloseAt);
  return deliveryAt && ({ became: 'COLLECTION_CHANGED', at: deliveryAt, version: deliveryAt } as const);
}

/** Goods are announced once they have passed the inspection, so that nobody comes for goods that are sent back. */
async function findDeliveryNews(
  part: ParticipantDocument,
  ordered: Quantity,
  action: ActionDocument,
  models: ReadModels,
): Promise<FoundNews[]> {
  const { id: subjectId, title, item, collection: place, phase, phaseSince } = action;
  const { acceptedQuantity: gets, isHandedOut } = part;
  const deliveries = (await models.bulkPurchases.purchase(subjectId))?.deliveries ?? [];
  const lastAccepted = deliveries.findLast(({ inspection }) => inspection && Number(inspection.accepted.value) > 0);
  const hasNewDelivery = lastAccepted !== undefined && isRecent(lastAccepted.recordedAt, models);
  const subject = { subjectId, title };
  const news: FoundNews[] = [];
  if (hasNewDelivery && gets?.value !== '0')
    news.push({
      ...subject,
      became: 'ARRIVED',
      version: lastAccepted.originalId ?? lastAccepted.id,
      at: lastAccepted.recordedAt,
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
