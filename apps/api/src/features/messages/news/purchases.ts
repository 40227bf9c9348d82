// Tells the buyers in a purchase that their goods have arrived, and that they get less than they ordered.
import { Decimal } from '@jointly/kernel';
import type { ReadModels } from '@jointly/installation';
import type { ActionDocument, ParticipantDocument } from '@jointly/read-models';
import { isRecent } from '../../joint-actions/outcomes';
import { searchLimit } from '../../joint-actions/tasks';
import type { FindNews, FoundNews } from './news';

const delivered = { phases: ['DELIVERING', 'SETTLING', 'CLOSED'] } as const;

export const newsOfPurchases: FindNews = async (member, models) => {
  const { entries } = await models.bulkPurchases.actions({ first: searchLimit }, delivered);
  const recent = entries.filter(({ phase, phaseSince }) => phase === 'DELIVERING' || isRecent(phaseSince, models));
  const found = recent.map(async (action) => {
    const part = await models.bulkPurchases.participant(action.id, member);
    return part?.commitment?.status === 'BINDING' ? newsFor(part, action, models) : [];
  });
  return (await Promise.all(found)).flat();
};

/** Goods are announced once they have passed the inspection, so that nobody comes for goods that are sent back. */
async function newsFor(part: ParticipantDocument, action: ActionDocument, models: ReadModels): Promise<FoundNews[]> {
  const { id: subjectId, title, item, collection: place, phase, phaseSince } = action;
  const { enterpriseId, acceptedQuantity: gets, commitment, isHandedOut } = part;
  const deliveries = (await models.bulkPurchases.purchase(subjectId))?.deliveries ?? [];
  const lastAccepted = deliveries.findLast(({ inspection }) => inspection && Number(inspection.accepted.value) > 0);
  const isNew = lastAccepted !== undefined && isRecent(lastAccepted.recordedAt, models);
  const about = { subjectId, enterpriseId, title };
  const ordered = commitment!.quantity;
  const found: FoundNews[] = [];
  if (isNew && gets?.value !== '0')
    found.push({ ...about, became: 'ARRIVED', version: lastAccepted.id, at: lastAccepted.recordedAt, place });
  // After a hand-out no cut is reported, since the member was there and knows what it took.
  const isCut = gets !== null && !isHandedOut && new Decimal(gets.value).lt(ordered.value);
  if (isCut && (isNew || (phase === 'SETTLING' && isRecent(phaseSince, models))))
    found.push({ ...about, became: 'CUT', version: gets.value, cuts: [{ name: item.name, ordered, gets }] });
  return found;
}
