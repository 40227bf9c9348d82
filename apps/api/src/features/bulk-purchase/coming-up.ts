// Supplies the entries of bulk purchases to a member's list "Coming up": goods that are expected, or wait to be
// collected.
import { flatMapAsync } from 'es-toolkit';
import type { ReadModels } from '@jointly/installation';
import { daysAfter, idsOf, indexBy } from '@jointly/kernel';
import type { ActionDocument } from '@jointly/read-models';
import type { Appointment, FindAppointments } from '../joint-actions/appointment';
import { searchLimit } from '../joint-actions/tasks';

/** Few groups record who has collected, so the reminder ends by itself. */
const daysToCollect = 14;

/** Returns one entry or none: the expected day of the delivery, or after it the place where the goods wait. */
async function findCollection(action: ActionDocument, models: ReadModels): Promise<Appointment[]> {
  const { id: subjectId, title, collection: place, deliveryAt } = action;
  const now = models.clock.now();
  const { deliveries = [], isCollected } = (await models.bulkPurchases.purchase(subjectId)) ?? {};
  const arrivedAt = deliveries.at(-1)?.recordedAt;
  const goods = { kind: 'COLLECTION', subjectId, title } as const;
  if (!arrivedAt) return deliveryAt && deliveryAt > now ? [{ ...goods, at: deliveryAt }] : [];
  const isWaiting = place && !isCollected && now < daysAfter(arrivedAt, daysToCollect);
  return isWaiting ? [{ ...goods, at: arrivedAt, place, dismissalId: subjectId }] : [];
}

/** Finds the member's orders that are expected on a known day, or that wait at a named place. */
export const findGoodsToCollect: FindAppointments = async (member, models) => {
  const phases = ['ORDERED', 'DELIVERING', 'SETTLING', 'CLOSED'] as const;
  const { entries } = await models.bulkPurchases.actions({ first: searchLimit }, { phases });
  const announced = entries.filter(({ collection, deliveryAt }) => collection ?? deliveryAt);
  const parts = indexBy(await models.bulkPurchases.memberParts(member, idsOf(announced)), 'purchaseId');
  return flatMapAsync(announced, async (action) => {
    const { commitment, isHandedOut, isCollected, isTakenOut } = parts.get(action.id) ?? {};
    const awaitsGoods = commitment?.status === 'BINDING' && !isHandedOut && !isCollected && !isTakenOut;
    return awaitsGoods ? findCollection(action, models) : [];
  });
};
