// What stands in the way of closing an association: all that would cost a member money or its good record, once nothing
// can be recorded. A booking would count as missed, for example. Only the read models know all of these things.
import type { Static } from '@sinclair/typebox';
import { compact, mapAsync } from 'es-toolkit';
import { isLapsedNotice, refusal } from '@jointly/domain';
import { MalformedCommand } from '@jointly/event-store';
import type { ReadModels } from '@jointly/installation';
import { enumSchema, type AnyCommandDefinition, type JsonObject } from '@jointly/kernel';
import { accounts, disputes, jointSales, sharedAssets, wholeList, type ItemDocument } from '@jointly/read-models';
import type { MutationContext } from '../../core/commands/handler';
import { eventAt } from '../../core/queries/event-at';
import { defineQuery } from '../../core/queries/query';
import { loadAsset, loadLeaving, loadSale } from '../../core/queries/states';

/** Lists members' open debts or their credit, in all books. */
export async function listOpenOfMembers(inFavourOf: ItemDocument['inFavourOf'], models: ReadModels) {
  const { entries } = await models.accounts.items(wholeList, { open: true, inFavourOf });
  return entries.filter(({ partyId }) => partyId.startsWith('enterprise_'));
}

/** Whether members have credit, and no archive was downloaded since the last posting. */
async function hasCreditOutsideArchive(models: ReadModels): Promise<boolean> {
  const credit = await listOpenOfMembers('PARTY', models);
  if (credit.length === 0) return false;
  const { archiveTakenAt = '' } = await loadLeaving(models);
  const { sequence } = await models.accounts.books();
  const lastPosting = sequence > 0 ? [eventAt(sequence, models).event] : [];
  return [...lastPosting, ...credit].some(({ recordedAt }) => recordedAt > archiveTakenAt);
}

async function hasOpenDisputes(models: ReadModels): Promise<boolean> {
  const waiting = await models.disputes.disputes({ status: 'OPENED' });
  const inMediation = await models.disputes.disputes({ status: 'MEDIATION' });
  return waiting.length + inMediation.length > 0;
}

/** A payment that a member has reported waits too. Its notice would lapse, and the member would count as late. */
async function hasWaitingEntries(models: ReadModels): Promise<boolean> {
  const entered = await models.accounts.items({ first: 1 }, { book: null, status: 'ENTERED' });
  if (entered.entries.length > 0) return true;
  const { entries: bills } = await models.accounts.items(wholeList, { book: null, open: true, isReportedPaid: true });
  return bills.some(({ paymentNotice }) => paymentNotice && !isLapsedNotice(paymentNotice, models.clock.now()));
}

async function awaitsDeliveries(models: ReadModels): Promise<boolean> {
  const { entries } = await models.jointSales.sales(wholeList);
  const underContract = entries.filter(({ phase }) => phase === 'CONTRACTED' || phase === 'COLLECTING');
  const sales = await mapAsync(underContract, ({ id }) => loadSale(id, models));
  return sales.some(({ ended }) => !ended);
}

/** A use that is not billed yet would be in no archive, and its monthly invoice could be overdue when it is issued. */
async function hasUnbilledUses(models: ReadModels): Promise<boolean> {
  const returned = await models.bookings.bookings({ first: 1 }, { statuses: ['RETURNED'] });
  if (returned.entries.length > 0) return true;
  const { entries } = await models.sharedAssets.assets(wholeList);
  const assets = await mapAsync(entries, ({ id }) => loadAsset(id, models));
  return assets.some((asset) => asset.status !== 'ABSENT' && asset.uninvoiced?.length);
}

export const obstacleSchema = enumSchema('ClosingObstacle', 'What has to be done before an association can close.', {
  DISPUTES: 'Have the open disputes decided or withdrawn.',
  ENTRIES: 'Check the reported payments, and have waiting entries decided.',
  BOOKINGS: 'Have the equipment returned, and its bookings cancelled.',
  USES: 'Wait until the uses of equipment are billed.',
  DELIVERIES: 'Finish or cancel the sales to which members still have to deliver.',
  CREDIT: 'Pay out the members’ credit, or download an archive that has it.',
});
type Obstacle = Static<typeof obstacleSchema>;

export const closingObstacles = defineQuery({
  waitsFor: [accounts, disputes, sharedAssets, jointSales],
  latest: true,
  async answer(_viewer, _args: object, models): Promise<Obstacle[]> {
    const booked = await models.bookings.bookings({ first: 1 }, { statuses: ['CONFIRMED', 'IN_USE'] });
    return compact<Obstacle | false>([
      (await hasOpenDisputes(models)) && 'DISPUTES',
      (await hasWaitingEntries(models)) && 'ENTRIES',
      booked.entries.length > 0 && 'BOOKINGS',
      (await hasUnbilledUses(models)) && 'USES',
      (await awaitsDeliveries(models)) && 'DELIVERIES',
      (await hasCreditOutsideArchive(models)) && 'CREDIT',
    ]);
  },
});

/**
 * Refuses to propose or approve a closing while something stands in its way. The dry run comes first, so that only
 * officers learn what it is.
 */
export async function requireClosable(
  context: MutationContext,
  command: Pick<AnyCommandDefinition, 'type'>,
  data: JsonObject,
): Promise<void> {
  const { repeated } = await context.rehearsed().send(command, data);
  if (repeated) return;
  const [obstacle] = await context.ask(closingObstacles, {});
  if (obstacle) throw new MalformedCommand([refusal('NOT_READY_TO_LEAVE', { step: obstacleSchema.words[obstacle] })]);
}
